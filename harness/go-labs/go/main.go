// The builder turns a solution of the Go labs into a program for lab 12.
//
//	go run . <folder of the Raft package> <program to write>
//	go run . test <folder of any package> <program to write>
//
// It type-checks the solution (load.go), rewrites a copy (rewrite.go), and compiles that with the
// packages below this folder. It prints the letters of the parts that are not written yet.
// With "test", the program runs the package's own tests instead (tests.go).
// A problem with the solution is one line on standard error, and exit code 2.
package main

import (
	"bytes"
	"embed"
	"fmt"
	"go/version"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
)

//go:embed codec given server sim std
var kitFiles embed.FS

const mainModule = `module flotilla

go %s

require solution v0.0.0

replace solution => ./solution
`

const mainProgram = `package main

import (
	"io"

	"flotilla/server"
	disk %q
	raft %q
	labgob %q
)

func main() {
	server.Serve(server.Lab{
		Make: raft.Make,
		MakePersister: func() server.Persister { return disk.MakePersister() },
		NewStream: func(wire io.ReadWriter) server.Stream {
			return server.Stream{labgob.NewEncoder(wire).Encode, labgob.NewDecoder(wire).Decode}
		},
		ReadsDuringMake: %t,
		ChecksSnapshots: %t,
		OnOtherArgumentType: server.%s,
	})
}
`

// A refusal is a problem that the user can fix. It travels as a panic.
type refusal string

func refuse(format string, values ...any) {
	panic(refusal(fmt.Sprintf(format, values...)))
}

func check(err error) {
	if err != nil {
		refuse("%v", err)
	}
}

func main() {
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case refusal:
			fmt.Fprintln(os.Stderr, strings.Join(strings.Fields(string(cause)), " "))
			os.Exit(2)
		default:
			panic(cause)
		}
	}()
	arguments := os.Args[1:]
	compile := buildServer
	if len(arguments) == 3 && arguments[0] == "test" {
		arguments = arguments[1:]
		compile = buildTests
	}
	if len(arguments) != 2 {
		refuse("give the folder of the Raft package, and the program to write")
	}
	folder, err := filepath.Abs(arguments[0])
	check(err)
	program, err := filepath.Abs(arguments[1])
	check(err)
	build(folder, program, compile)
}

func build(folder, program string, compile func(l *loader, program string)) {
	temporary, err := os.MkdirTemp(filepath.Dir(program), "_copy")
	check(err)
	defer os.RemoveAll(temporary)
	work := workspace(temporary)
	own := findModule(folder)
	work.copyKit()
	work.writeSettings(own)
	work.write("go.mod", fmt.Sprintf(mainModule, strings.TrimPrefix(installedVersion(), "go")))
	work.write("solution/go.mod", "module solution\n\ngo "+strings.TrimPrefix(own.language(), "go"))
	compile(newLoader(own, work), program)
}

func buildServer(l *loader, program string) {
	own := l.module
	work := l.work
	raft := l.load(own.raftPackage)
	labgob := l.loadLabgob()
	for _, file := range l.files {
		work.write("solution/"+file.name, rewrite(l, file))
	}
	disk := l.persisterPackage(raft)
	ways := l.findTesterWays(disk)
	work.write("main.go", fmt.Sprintf(mainProgram, disk.Path(), raft.Path(), labgob.Path(),
		ways.ReadsDuringMake, ways.ChecksSnapshots, ways.OnOtherArgumentType))
	work.runGo("build", "-ldflags=-s -w", "-o", program, ".")
	fmt.Println(unwrittenParts(l, raft))
}

func installedVersion() string {
	return version.Lang(strings.Fields(runtime.Version())[0])
}

// A workspace is the folder in which the copy is built.
type workspace string

func (w workspace) write(name, text string) {
	file := filepath.Join(string(w), name)
	check(os.MkdirAll(filepath.Dir(file), 0o777))
	check(os.WriteFile(file, []byte(text), 0o666))
}

func (w workspace) copyKit() {
	check(fs.WalkDir(kitFiles, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !isTestFile(name) {
			w.write(name, kitFile(name))
		}
		return err
	}))
}

func kitFile(name string) string {
	text, err := kitFiles.ReadFile(name)
	check(err)
	return string(text)
}

// runGo uses -trimpath, so Go's cache serves every workspace.
func (w workspace) runGo(arguments ...string) string {
	var complaints bytes.Buffer
	command := exec.Command("go", arguments...)
	command.Dir = string(w)
	command.Stderr = &complaints
	command.Stdin = strings.NewReader("")
	command.Env = append(command.Environ(), "GOFLAGS=-trimpath -buildvcs=false", "GOPROXY=off")
	output, err := command.Output()
	if err == nil {
		return string(output)
	}
	for _, line := range strings.Split(complaints.String(), "\n") {
		if line != "" && !strings.HasPrefix(line, "#") {
			line = strings.TrimPrefix(filepath.ToSlash(line), "solution/")
			refuse("%s (in the rewritten copy)", line)
		}
	}
	panic(refusal("go " + arguments[0] + ": " + err.Error()))
}
