package testing

import (
	"fmt"
	"slices"
	"strings"

	"flotilla/sim"
)

// A result is the content of the file that -result names.
type result struct {
	Verdict string  `json:"verdict"`
	Kind    string  `json:"kind"`
	Message string  `json:"message"`
	Place   string  `json:"place"`
	Seconds float64 `json:"seconds"`
	// MissedDeadline is true if the test gave up waiting, and nothing else went wrong.
	MissedDeadline bool `json:"missedDeadline"`
	// Work measures the run's cost, and is the same on every computer.
	Work   int64       `json:"work"`
	Delays []sim.Delay `json:"delays,omitempty"`
}

// outcome stays a skip if TestMain never runs the test.
var outcome = result{Verdict: "skip", Kind: "test"}

// fail keeps the first reason, because later ones often follow from it.
func (r *result) fail(kind, message, place string) {
	isAtDeadline := kind == "test" && isCalledAtDeadline()
	if r.Verdict == "fail" {
		r.MissedDeadline = r.MissedDeadline && isAtDeadline
		return
	}
	r.MissedDeadline = isAtDeadline
	r.Verdict = "fail"
	r.Kind = kind
	r.Message, _, _ = strings.Cut(strings.TrimSpace(message), "\n")
	r.Place = place
	if isAtDeadline && sim.WaitsInVain(slices.ContainsFunc(sim.Frames(), sim.IsInTimerCase)) {
		r.MissedDeadline = false
	}
}

func (r *result) failWithStack(kind, message string, stack []string) {
	place := ""
	if own := sim.WithoutTester(stack); len(own) > 0 && kind == "hang" {
		place = framePlace(own[0])
	} else if len(stack) > 0 {
		place = framePlace(stack[0])
	}
	r.fail(kind, message, place)
	printStack(message, stack)
}

// blameKit replaces an earlier reason, because the run cannot be trusted.
func (r *result) blameKit(failure *sim.Failure) {
	*r = result{}
	r.fail("kit", failure.Text, "")
	fmt.Fprintln(sim.Answers, r.Message)
}

// catchKitPanic must be deferred by the goroutine that runs the scheduler.
func (r *result) catchKitPanic() {
	if cause := recover(); cause != nil {
		r.blameKit(sim.KitFailure(cause))
	}
}

func (r *result) judgeEnd(machine *sim.Machine) {
	failure := machine.Failure
	if failure != nil && failure.IsKitBug {
		r.blameKit(failure)
		return
	}
	if failure != nil && !isExitOfTestMain(failure) {
		failOpenTests()
		kind, message := describe(failure)
		r.failWithStack(kind, message, failure.Stack)
		return
	}
	if len(begun) > 0 {
		r.Verdict = begun[0].verdict()
	}
	if !root.hasFailed {
		return
	}
	if stuck := machine.ExplainStuckMutex(root.goroutine); stuck != nil {
		r.MissedDeadline = false
		_, message := describe(stuck)
		printStack("The cause may be a "+message, stuck.Stack)
	}
}

func isExitOfTestMain(failure *sim.Failure) bool {
	if innermostOpenTest() != root {
		return false
	}
	return failure.Text == "called os.Exit(0)" || root.hasFailed && failure.Text == "called os.Exit(1)"
}

func (r *result) judgeHang(machine *sim.Machine) {
	waiting := innermostOpenTest().goroutine
	failOpenTests()
	stuck := machine.ExplainStuckMutex(waiting)
	groups := machine.GroupWaiters(waiting)
	if stuck != nil {
		kind, message := describe(stuck)
		r.failWithStack(kind, message, stuck.Stack)
	} else {
		kind, message := describeHang(machine)
		r.failWithStack(kind, message, chooseHungStack(machine.Stack(waiting), groups))
	}
	for _, group := range groups {
		subject := "1 goroutine waits"
		if group.Count > 1 {
			subject = fmt.Sprint(group.Count, " goroutines wait")
		}
		printStack("\n"+subject+" for "+group.Reason+":", group.Stack)
	}
}

func describeHang(machine *sim.Machine) (kind, message string) {
	if machine.IsOverworked() {
		return "hang", "test reached the limit on work: look for endless retries or a log that keeps growing"
	}
	if machine.Now < timeLimit {
		return "deadlock", "deadlock: all goroutines are asleep"
	}
	return "hang", fmt.Sprint("test timed out after ", timeLimit)
}

// chooseHungStack prefers the student's code. The test's own goroutine may wait in labrpc for a
// server in another process, or for its clients.
func chooseHungStack(ofTest []string, groups []*sim.Waiters) []string {
	waitsInOwnCode := len(ofTest) > 0 && sim.IsOwnFrame(ofTest[0])
	if !waitsInOwnCode && len(groups) > 0 && groups[0].IsSuspect() {
		return groups[0].Stack
	}
	return ofTest
}

func innermostOpenTest() *T {
	for n := len(begun) - 1; n >= 0; n-- {
		if !begun[n].hasEnded {
			return begun[n]
		}
	}
	return root
}

func failOpenTests() {
	for t := innermostOpenTest(); t != root; t = innermostOpenTest() {
		t.hasFailed = true
		t.report()
	}
}

func describe(failure *sim.Failure) (kind, message string) {
	if cause, isPanic := strings.CutPrefix(failure.Text, "panicked: "); isPanic {
		return "panic", "panic: " + cause
	}
	if cause, isDeadlock := strings.CutPrefix(failure.Text, "is deadlocked: "); isDeadlock {
		return "deadlock", "deadlock: " + cause
	}
	message = "a goroutine " + failure.Text
	if failure.IsStuck {
		return "hang", message
	}
	if strings.HasPrefix(failure.Text, "called os.") || strings.HasPrefix(failure.Text, "called log.") {
		return "exit", message
	}
	return "panic", message
}

func printStack(heading string, stack []string) {
	fmt.Fprintln(sim.Answers, heading)
	for _, frame := range stack {
		fmt.Fprint(sim.Answers, indent(frame))
	}
}

// framePlace turns "ticker (raft/raft.go:61)" into "raft/raft.go:61".
func framePlace(frame string) string {
	_, place, _ := strings.Cut(frame, " (")
	return strings.TrimSuffix(place, ")")
}

// frameFunction drops the line number, and keeps the function and its file.
func frameFunction(frame string) string {
	function, _, _ := strings.Cut(frame, ":")
	return function
}
