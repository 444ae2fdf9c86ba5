package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// buildTestRunner returns a function that runs one test of a package, and returns its output.
func buildTestRunner(t *testing.T, folder string) func(test string) string {
	folder, err := filepath.Abs(folder)
	check(err)
	program := filepath.Join(t.TempDir(), "tests.exe")
	build(folder, program, buildTests)
	return func(test string) string {
		command := exec.Command(program, "-test", test, "-seed", "1", "-result", "result.json")
		command.Dir = t.TempDir()
		output, _ := command.CombinedOutput()
		return string(output)
	}
}

func TestATesterThatStartsProcesses(t *testing.T) {
	const folder = "testdata/processes/src/counter"
	run := buildTestRunner(t, folder)
	for test, wanted := range map[string]string{
		"TestVariables":   "105 1 1\n101 1 1\n110 2 1\n100 50 1\n",
		"TestKill":        "101 1 1\nsignal: killed\nrefused\n101 1 1\n",
		"TestExit":        "<nil> exit status 3\n",
		"TestPanic":       "main/counterd.go:17",
		"TestUnsupported": "user.Current (counter/counter_test.go:64), which is not supported",
		"TestFiles":       "original changed picture-1.html outside/src/logs/a.log\n",
	} {
		if output := run(test); !strings.Contains(output, wanted) {
			t.Errorf("%s printed %q, without %q", test, output, wanted)
		}
	}
	if notes, _ := os.ReadFile(folder + "/notes.txt"); string(notes) != "original" {
		t.Errorf("the checkout's file now has %q", notes)
	}
}
