// The builder turns a solution of the Go labs into a program for lab 12.
//
//	go run . <folder of the Raft package> <program to write>
//	go run . test <folder of any package> <program to write>
//
// It type-checks the solution (load.go), rewrites a copy (rewrite.go), and compiles that with the
// packages below this folder. It prints a summary of the solution's parts, as JSON.
// With "test", the program runs the package's own tests instead (tests.go).
// A problem with the solution is one line on standard error, and exit code 2.
// A panic of the builder itself ends with exit code 70.
package main

import (
	"bytes"
	"embed"
	"encoding/json"
	"fmt"
	"go/version"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
)

//go:embed codec given server sim std
var kitFiles embed.FS

// kitBugExitCode is the one of cli/exit-codes.ts.
const kitBugExitCode = 70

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
	gob %q
)

func main() {
	server.Serve(server.Lab{
		Make: raft.Make,
		MakePersister: func() server.Persister { return disk.MakePersister() },
		NewStream: func(wire io.ReadWriter) server.Stream {
			return server.Stream{gob.NewEncoder(wire).Encode, gob.NewDecoder(wire).Decode}
		},
		HasOldMessages: %t,
		NeedsInts: %t,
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
			fmt.Fprintf(os.Stderr, "the builder panicked: %v\n%s", cause, debug.Stack())
			os.Exit(kitBugExitCode)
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

// A summary tells the command which tests can run.
type summary struct {
	UnwrittenParts string `json:"unwrittenParts"`
	HasSnapshots   bool   `json:"hasSnapshots"`
}

func buildServer(l *loader, program string) {
	raft := l.load(l.module.raftPackage)
	found := l.checkShape(raft)
	gobPath := l.loadWireFormat(found)
	for _, file := range l.files {
		l.work.write("solution/"+file.name, rewrite(l, file))
	}
	ways := l.findTesterWays(found.disk)
	l.work.write("main.go", fmt.Sprintf(mainProgram, found.disk.Path(), raft.Path(), gobPath,
		found.hasOldMessages, l.needsInts(found),
		ways.ReadsDuringMake, ways.ChecksSnapshots, ways.OnOtherArgumentType))
	l.work.runGo("build", "-ldflags=-s -w", "-o", program, ".")
	check(json.NewEncoder(os.Stdout).Encode(summary{unwrittenParts(l, raft), found.hasSnapshots}))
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

// compileFlags are GO_LABS_FLAGS of scenario/programs/languages.ts, with which the builder is compiled.
// With -trimpath, Go's cache serves every workspace.
const compileFlags = "-trimpath -gcflags=all=-dwarf=false"

func (w workspace) runGo(arguments ...string) string {
	var complaints bytes.Buffer
	command := exec.Command("go", arguments...)
	command.Dir = string(w)
	command.Stderr = &complaints
	command.Stdin = strings.NewReader("")
	command.Env = append(command.Environ(), "GOFLAGS=-buildvcs=false "+compileFlags, "GOPROXY=off")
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
