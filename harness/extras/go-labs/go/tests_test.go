package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

type seededProgram string

type seededResult struct {
	Verdict, Kind, Message, Place, output string
	MissedDeadline                        bool
}

func buildSeeded(t *testing.T, name string) seededProgram {
	folder, err := filepath.Abs("testdata/seeds/" + name)
	check(err)
	program := filepath.Join(t.TempDir(), "tests.exe")
	build(folder, program, buildTests)
	return seededProgram(program)
}

func (p seededProgram) run(test string, seed int, flags ...string) (result seededResult) {
	file := string(p) + ".json"
	flags = append([]string{"-test", test, "-seed", fmt.Sprint(seed), "-result", file}, flags...)
	output, err := exec.Command(string(p), flags...).CombinedOutput()
	check(err)
	text, err := os.ReadFile(file)
	check(err)
	check(json.Unmarshal(text, &result))
	result.output = string(output)
	return result
}

var timesAndClosingLine = regexp.MustCompile(`(?m)\(\d+\.\d+s\)|^(PASS|FAIL)\n`)

func TestTheOutputIsThatOfGoTest(t *testing.T) {
	program := buildSeeded(t, "plain")
	original := filepath.Join(t.TempDir(), "original.exe")
	workspace("testdata/seeds/plain").runGo("test", "-c", "-vet=off", "-ldflags=-s -w", "-o", original)
	listed, err := exec.Command(string(program), "-list").Output()
	check(err)
	names := strings.Fields(string(listed))
	if len(names) != 6 || names[5] != "TestExternal" {
		t.Fatal(names)
	}
	for _, pattern := range append(names, "TestSubtests/(01|skip)") {
		for _, verbosity := range []string{"v=false", "v=true"} {
			name, _, _ := strings.Cut(pattern, "/")
			result := program.run(name, 1, "-run", pattern, "-"+verbosity)
			output, err := exec.Command(original, "-test.run", pattern, "-test."+verbosity).CombinedOutput()
			wanted := timesAndClosingLine.ReplaceAllString(string(output), "")
			printed := timesAndClosingLine.ReplaceAllString(result.output, "")
			if printed != wanted || (result.Verdict == "pass") != (err == nil) {
				t.Errorf("%s: %s with\n%s\ninstead of\n%s", pattern, result.Verdict, printed, wanted)
			}
		}
	}
}

func TestSkipChoosesWhatGoTestDoes(t *testing.T) {
	program := buildSeeded(t, "plain")
	listed, err := exec.Command(string(program), "-list", "-skip", "External|Subtests/01").Output()
	check(err)
	if names := string(listed); strings.Contains(names, "External") || !strings.Contains(names, "Subtests") {
		t.Error(names)
	}
	for pattern, isRun := range map[string]bool{"Subtests/01": false, "Other/01": true} {
		output := program.run("TestSubtests", 1, "-v", "-skip", pattern).output
		if strings.Contains(output, "#01") != isRun {
			t.Errorf("-skip %s printed\n%s", pattern, output)
		}
	}
}

func TestAHangIsHeadedByTheStudentsCode(t *testing.T) {
	result := buildSeeded(t, "hung").run("TestSubmit", 1, "-timeout", "5s")
	if result.Kind != "hang" || result.Place != "hung/server.go:23" {
		t.Errorf("%+v", result)
	}
	_, groups, _ := strings.Cut(result.output, "goroutine waits")
	order := regexp.MustCompile(`(?s)^[^(]*\(\*Server\)\.Submit .*\.tick .*Call \(labrpc`)
	if !order.MatchString(groups) {
		t.Error(result.output)
	}
}

func TestSeededRuns(t *testing.T) {
	program := buildSeeded(t, "faults")
	t.Run("a failure names its line", program.checkFailures)
	t.Run("a missed deadline is told from a wrong result", program.checkDeadlines)
	t.Run("a panic of the kit is not the test's", program.checkKitPanics)
	t.Run("a test that is locked out ends after a minute", program.checkEarlyEnd)
	t.Run("a lasting loop gets no long delay", program.checkLoopStarts)
	t.Run("a seed repeats with prints added", program.checkRepetition)
	t.Run("goroutines are late unless a test measures", program.checkSchedules)
}

func (p seededProgram) checkFailures(t *testing.T) {
	source, err := os.ReadFile("testdata/seeds/faults/faults_test.go")
	check(err)
	for _, row := range []struct{ test, kind, message, output string }{
		{"TestPanic", "panic", "index out of range", "--- FAIL: TestPanic"},
		{"TestLockedTwice", "deadlock", "holds a mutex", "was locked in TestLockedTwice"},
		{"TestAsleep", "deadlock", "asleep", "1 goroutine waits for a channel"},
		{"TestHang", "hang", "timed out", "3 goroutines wait for a channel"},
		{"TestGrowingWork", "hang", "limit on work", "1 goroutine waits"},
		{"TestLogger", "exit", "no way", "no way"},
		{"TestOwnFatal", "test", "2 leaders", "2 leaders"},
	} {
		before, _, _ := strings.Cut(string(source), "// "+row.test)
		place := fmt.Sprint("faults/faults_test.go:", strings.Count(before, "\n")+1)
		result := p.run(row.test, 1)
		hasTexts := strings.Contains(result.Message, row.message) &&
			strings.Contains(result.output, row.output)
		if result.Verdict != "fail" || result.Kind != row.kind || result.Place != place || !hasTexts {
			t.Errorf("%s: %+v", row.test, result)
		}
	}
}

func (p seededProgram) checkDeadlines(t *testing.T) {
	listed, err := exec.Command(string(p), "-list", "-run", "TestLate|TestWrong").Output()
	check(err)
	tests := strings.Fields(string(listed))
	if len(tests) == 0 {
		t.Fatal("no test is listed")
	}
	for _, test := range tests {
		result := p.run(test, 1)
		if result.Verdict != "fail" || result.MissedDeadline != strings.HasPrefix(test, "TestLate") {
			t.Errorf("%s: %+v", test, result)
		}
	}
}

func (p seededProgram) checkKitPanics(t *testing.T) {
	for _, test := range []string{"TestKitPanicsInTheScheduler", "TestKitPanicsInTheTest"} {
		result := p.run(test, 1)
		if result.Kind != "kit" || result.Place != "" || !strings.Contains(result.Message, " at sim/") {
			t.Errorf("%s: %+v", test, result)
		}
	}
}

func (p seededProgram) checkEarlyEnd(t *testing.T) {
	if output := p.run("TestLockedOut", 1).output; !strings.Contains(output, "TestLockedOut (61.") {
		t.Error(output)
	}
	if result := p.run("TestSlowHolder", 1); result.Verdict != "pass" {
		t.Error(result.output)
	}
}

func (p seededProgram) checkLoopStarts(t *testing.T) {
	// These seeds have long delays.
	for seed := 4; seed < 400; seed += 5 {
		if result := p.run("TestFirstHeartbeat", seed); result.Verdict != "pass" {
			t.Fatalf("seed %d: %s", seed, result.output)
		}
	}
}

func (p seededProgram) checkRepetition(t *testing.T) {
	previous := ""
	for seed := range 4 {
		silent := p.run("TestSilent", seed).output
		if p.run("TestPrinting", seed).output != silent {
			t.Errorf("prints changed seed %d", seed)
		}
		if silent == previous {
			t.Errorf("seed %d did the same as the one before", seed)
		}
		previous = silent
	}
}

func (p seededProgram) checkSchedules(t *testing.T) {
	verdicts := map[string]bool{}
	for seed := range 4 {
		verdicts[p.run("TestPrompt", seed).Verdict] = true
		for _, test := range []string{"TestSpeed", "TestPolling", "TestMemIsFreed"} {
			if result := p.run(test, seed); result.Verdict != "pass" {
				t.Errorf("seed %d: %s", seed, result.output)
			}
		}
	}
	if !verdicts["pass"] || !verdicts["fail"] {
		t.Errorf("the seeds gave only %v", verdicts)
	}
}
