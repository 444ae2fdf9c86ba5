// Package testing replaces the whole standard package. It runs one test with one seed.
// This file has what tests call, options.go the command line, and result.go the verdict.
package testing

import (
	"context"
	"fmt"
	"os"
	"path"
	"runtime"
	"strings"
	"time"

	"flotilla/sim"
	simcontext "flotilla/std/context"
	"flotilla/std/log"
)

const indentation = "    "

type T struct {
	name      string
	parent    *T
	goroutine *sim.Goroutine
	began     time.Duration
	// output follows the line with the verdict.
	output     string
	cleanups   []func()
	usesByName map[string]int
	context    context.Context
	cancel     func()

	hasFailed    bool
	isSkipped    bool
	isParallel   bool
	isCleaningUp bool
	hasEnded     bool

	// Run waits for sequentialPart. Parallel subtests wait for their parent's body.
	sequentialPart sim.Counter
	body           sim.Counter
	subtests       sim.Counter
}

// helpers holds the functions that have called Helper.
var helpers = map[string]bool{}

func init() {
	log.PrepareForTests()
}

func Short() bool   { return options.isShort }
func Testing() bool { return true }
func Verbose() bool { return options.isVerbose }
func Init()         {}

func (t *T) Name() string           { return t.name }
func (t *T) Failed() bool           { return t.hasFailed }
func (t *T) Skipped() bool          { return t.isSkipped }
func (t *T) Cleanup(cleanup func()) { t.cleanups = append(t.cleanups, cleanup) }

func (t *T) Logf(format string, values ...any)   { t.Log(fmt.Sprintf(format, values...)) }
func (t *T) Errorf(format string, values ...any) { t.Error(fmt.Sprintf(format, values...)) }
func (t *T) Fatalf(format string, values ...any) { t.Fatal(fmt.Sprintf(format, values...)) }
func (t *T) Skipf(format string, values ...any)  { t.Skip(fmt.Sprintf(format, values...)) }

// Context is made on demand, because a goroutine may be delayed when it cancels one.
func (t *T) Context() context.Context {
	if t.context == nil {
		t.context, t.cancel = simcontext.WithCancel(context.Background())
	}
	if t.isCleaningUp {
		t.cancel()
	}
	return t.context
}

func (t *T) Deadline() (time.Time, bool) {
	return sim.Date().Add(timeLimit - sim.Active.Now), true
}

func (t *T) Helper() {
	if frames := sim.Frames(); len(frames) > 0 {
		helpers[frameFunction(frames[0])] = true
	}
}

// callerPlace skips the helpers.
func callerPlace() (place string) {
	for _, frame := range sim.Frames() {
		place = framePlace(frame)
		if !helpers[frameFunction(frame)] {
			break
		}
	}
	return place
}

// isCalledAtDeadline looks no further than the caller of the helpers, because a deferred check of a
// result still has the line of an earlier Fatal on its stack.
func isCalledAtDeadline() bool {
	for _, frame := range sim.Frames() {
		if sim.IsDeadline(frame) {
			return true
		}
		if !helpers[frameFunction(frame)] {
			break
		}
	}
	return false
}

func (t *T) Log(values ...any) {
	text := strings.TrimRight(fmt.Sprintln(values...), "\n")
	text = strings.ReplaceAll(text, "\n", "\n"+indentation)
	text = indent(path.Base(callerPlace()) + ": " + text)
	if options.isVerbose {
		fmt.Fprint(sim.Answers, text)
	} else {
		t.output += text
	}
}

func indent(text string) string {
	text = strings.TrimSuffix(text, "\n")
	return indentation + strings.ReplaceAll(text, "\n", "\n"+indentation) + "\n"
}

func (t *T) Error(values ...any) {
	t.Log(values...)
	outcome.fail("test", fmt.Sprintln(values...), callerPlace())
	t.Fail()
}

func (t *T) Fatal(values ...any) {
	t.Error(values...)
	runtime.Goexit()
}

func (t *T) Skip(values ...any) {
	t.Log(values...)
	t.SkipNow()
}

func (t *T) Fail() {
	if t.hasEnded {
		panic("Fail in goroutine after " + t.name + " has completed")
	}
	outcome.fail("test", "the test failed", callerPlace())
	for failed := t; failed != nil; failed = failed.parent {
		failed.hasFailed = true
	}
}

// FailNow ends only the calling goroutine, as in Go, even if that is not the test's.
func (t *T) FailNow() {
	t.Fail()
	runtime.Goexit()
}

// FailNowBecause is written by the rewriter, for a function that has printed the reason itself.
func (t *T) FailNowBecause(format string, values ...any) {
	t.Helper()
	outcome.fail("test", fmt.Sprintf(format, values...), callerPlace())
	t.FailNow()
}

func (t *T) SkipNow() {
	t.isSkipped = true
	runtime.Goexit()
}

func (t *T) Setenv(name, value string) {
	if previous, wasSet := os.LookupEnv(name); wasSet {
		t.Cleanup(func() { os.Setenv(name, previous) })
	} else {
		t.Cleanup(func() { os.Unsetenv(name) })
	}
	if err := os.Setenv(name, value); err != nil {
		t.Fatal(err)
	}
}

var folderCount int

// TempDir lies in the run's scratch folder, and has the same name in every run.
func (t *T) TempDir() string {
	folderCount++
	folder := fmt.Sprintf("temp%03d", folderCount)
	if err := os.MkdirAll(folder, 0o777); err != nil {
		t.Fatal(err)
	}
	return folder
}

func (t *T) Parallel() {
	t.isParallel = true
	t.announce("PAUSE")
	t.sequentialPart.Done()
	t.parent.body.Wait()
	t.announce("CONT")
	t.began = sim.Active.Now
}

func (t *T) announce(event string) {
	if options.isVerbose {
		fmt.Fprintf(sim.Answers, "=== %-5s %s\n", event, t.name)
	}
}

func (t *T) Run(name string, body func(*T)) bool {
	child := &T{name: t.subtestName(name), parent: t, began: sim.Active.Now}
	if t != root && !isChosen(child.name) {
		return true
	}
	child.announce("RUN")
	child.sequentialPart.Add(1)
	child.body.Add(1)
	t.subtests.Add(1)
	begun = append(begun, child)
	child.goroutine = sim.Start(func() {
		defer child.finish()
		body(child)
	})
	child.sequentialPart.Wait()
	return !child.hasFailed
}

func (t *T) subtestName(name string) string {
	if t == root {
		return name
	}
	if t.usesByName == nil {
		t.usesByName = map[string]int{}
	}
	name = strings.ReplaceAll(name, " ", "_")
	uses := t.usesByName[name]
	t.usesByName[name]++
	if uses > 0 || name == "" {
		name += fmt.Sprintf("#%02d", uses)
	}
	return t.name + "/" + name
}

// finish defers its steps, because a cleanup may call Fatal.
func (t *T) finish() {
	failIfPanicked(recover())
	defer t.release()
	t.body.Done()
	t.subtests.Wait()
	t.isCleaningUp = true
	if t.cancel != nil {
		t.cancel()
	}
	t.cleanUp()
}

func failIfPanicked(cause any) {
	if cause != nil {
		sim.Fail(fmt.Sprint("panicked: ", cause))
	}
}

func (t *T) cleanUp() {
	if last := len(t.cleanups) - 1; last >= 0 {
		defer t.cleanUp()
		cleanup := t.cleanups[last]
		t.cleanups = t.cleanups[:last]
		cleanup()
	}
}

func (t *T) release() {
	failIfPanicked(recover())
	t.report()
	t.parent.subtests.Done()
	if !t.isParallel {
		t.sequentialPart.Done()
	}
}

func (t *T) verdict() string {
	if t.hasFailed {
		return "fail"
	}
	if t.isSkipped {
		return "skip"
	}
	return "pass"
}

func (t *T) report() {
	t.hasEnded = true
	if !t.hasFailed && !options.isVerbose {
		return
	}
	seconds := (sim.Active.Now - t.began).Seconds()
	text := fmt.Sprintf("--- %s: %s (%.2fs)\n", strings.ToUpper(t.verdict()), t.name, seconds)
	if t.parent == root {
		fmt.Fprint(sim.Answers, text+t.output)
	} else {
		t.parent.output += indent(text + t.output)
	}
}
