// These tests must print the same in the simulation as under go test.
package plain

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"log"
	"os"
	"testing"
)

func TestMain(m *testing.M) {
	fmt.Println("setting up")
	os.Exit(m.Run())
}

func complain(t testing.TB) {
	t.Helper()
	t.Errorf("two\nlines")
}

func TestSubtests(t *testing.T) {
	t.Cleanup(func() { fmt.Println("last") })
	t.Cleanup(func() { fmt.Println("first") })
	t.Run("a b", func(t *testing.T) { complain(t) })
	t.Run("a b", func(t *testing.T) {
		t.Run("inner", func(t *testing.T) { t.Fatal(t.Name(), 1) })
	})
	t.Run("skipped", func(t *testing.T) { t.Skip("later") })
}

func TestParallel(t *testing.T) {
	t.Run("child", func(t *testing.T) {
		t.Parallel()
		fmt.Println("child")
	})
	fmt.Println("parent")
}

func TestFatalElsewhere(t *testing.T) {
	done := make(chan bool)
	go func() {
		defer close(done)
		t.Fatalf("from a goroutine")
	}()
	<-done
	t.Log("the test goes on")
}

func TestLog(t *testing.T) {
	log.SetFlags(log.Lshortfile)
	log.Printf("standard")
	log.New(os.Stdout, "own ", log.Lshortfile|log.Lmsgprefix).Println(1, 2)
}

type Command struct{ Values map[string]int }

func TestGob(t *testing.T) {
	gob.Register(Command{})
	for n := range 4 {
		var stream bytes.Buffer
		encoder := gob.NewEncoder(&stream)
		encoder.Encode([]any{Command{map[string]int{"a": n, "b": 2}}})
		encoder.Encode([]any{n})
		fmt.Println(stream.Len())
		decoder := gob.NewDecoder(&stream)
		for range 3 {
			var commands []any
			err := decoder.Decode(&commands)
			fmt.Println(commands, err)
			if n == 3 {
				decoder = gob.NewDecoder(&stream)
			}
		}
	}
}

func BenchmarkNothing(b *testing.B) { complain(b) }
