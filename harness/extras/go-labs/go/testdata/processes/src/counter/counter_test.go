package counter

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"os/user"
	"testing"
	"time"
)

func start(arguments ...string) *exec.Cmd {
	server := exec.Command("../main/counterd", arguments...)
	server.Start()
	time.Sleep(time.Second)
	return server
}

func ask(socket string) net.Conn {
	connection, err := net.Dial("unix", socket)
	if err != nil {
		fmt.Println("refused")
		return nil
	}
	line, _ := bufio.NewReader(connection).ReadString('\n')
	fmt.Print(line)
	return connection
}

func TestVariables(t *testing.T) {
	requests = 50
	start("-step=5", "a")
	start("b")
	ask("a")
	ask("b")
	ask("a")
	fmt.Println(*total, requests, *step)
}

func TestKill(t *testing.T) {
	server := start("a")
	connection := ask("a")
	go server.Process.Kill()
	io.ReadAll(connection)
	fmt.Println(server.Wait())
	time.Sleep(time.Minute)
	ask("a")
	start("a")
	ask("a")
}

func TestExit(t *testing.T) {
	fmt.Println(start("return").Wait(), start("exit").Wait())
}

func TestPanic(t *testing.T) {
	start("panic")
}

func TestUnsupported(t *testing.T) {
	user.Current()
}

func TestFiles(t *testing.T) {
	before, _ := os.ReadFile("notes.txt")
	os.WriteFile("../counter/notes.txt", []byte("changed"), 0o666)
	after, _ := os.ReadFile("notes.txt")
	picture, _ := os.CreateTemp("", "picture-*.html")
	log, _ := os.Create("../logs/a.log")
	fmt.Println(string(before), string(after), picture.Name(), log.Name())
}
