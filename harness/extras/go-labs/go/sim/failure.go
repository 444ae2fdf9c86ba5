package sim

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"
	"time"
)

// RPCReply is the reason for which a Call waits.
const RPCReply = "the reply to a Call"

const endOfSleep = "the end of a sleep"

// patience is the time after which a blocked call of the service counts as a deadlock.
const patience = 10 * time.Second

// A Failure ends a machine.
type Failure struct {
	// Text follows the server's name: "panicked: ...".
	Text string `json:"text"`
	// Stack has places in the solution: "ticker (raft/raft.go:61)".
	Stack []string `json:"stack"`
	// IsStuck is true for a deadlock or an endless loop.
	IsStuck bool `json:"isStuck"`
	// IsKitBug is true after a panic of the kit's own code. Text is then a whole sentence.
	IsKitBug bool `json:"isKitBug,omitempty"`
}

// Fail ends the machine at the running goroutine's place. It does not return.
func Fail(text string) {
	if Active == startup {
		Panic(text)
	}
	Active.fail(text, currentFrames())
	pause()
}

func (m *Machine) fail(text string, stack []string) {
	if m.Failure != nil {
		return
	}
	m.Failure = &Failure{Text: text, Stack: stack}
	if place, isFound := findKitPanic(); isFound {
		m.Failure = newKitFailure(text, place)
	}
}

func (m *Machine) failStuck(text string, stack []string) {
	m.Failure = &Failure{Text: text, Stack: stack, IsStuck: true}
}

func (m *Machine) failWithPanic(cause any) {
	m.fail(fmt.Sprint("panicked: ", cause), currentFrames())
}

// Await lets a goroutine finish within the current input, even if the clock has to run ahead.
// If it does not finish, the machine fails with a deadlock.
func (m *Machine) Await(g *Goroutine) {
	allowDelays := m.forbidDelays()
	if !g.HasEnded {
		wakeAll(&m.late)
		m.LockStall.Release()
		m.ServiceStall.Release()
		m.Settle()
	}
	limit := m.Now + patience
	for !g.HasEnded && m.Failure == nil {
		if !m.RingNext(limit) {
			m.failWithDeadlock(g)
		}
	}
	allowDelays()
}

// CheckLocks fails the machine if goroutines wait for mutexes in a circle.
func (m *Machine) CheckLocks() {
	for _, g := range m.goroutines {
		if g.wantedLock == nil {
			continue
		}
		chain := g.blockers()
		if chain[len(chain)-1].wantedLock != nil {
			m.Await(g)
			return
		}
	}
}

// blockers lists a goroutine, the holder of the mutex that it wants, and so on.
func (g *Goroutine) blockers() []*Goroutine {
	chain := []*Goroutine{g}
	for g.wantedLock != nil && len(g.wantedLock.holders) > 0 {
		g = g.wantedLock.holders[0]
		if slices.Contains(chain, g) {
			break
		}
		chain = append(chain, g)
	}
	return chain
}

func (m *Machine) failWithDeadlock(blocked *Goroutine) {
	chain := blocked.blockers()
	culprit := chain[len(chain)-1]
	held := culprit.wantedLock
	if len(chain) > 1 {
		held = chain[len(chain)-2].wantedLock
	}
	if held == nil {
		m.failIn(culprit, "is deadlocked: it waits forever for "+culprit.waitsFor)
		return
	}
	if culprit.HasEnded {
		const text = "is deadlocked: a goroutine locked a mutex, and ended without unlocking it"
		m.failStuck(text, []string{held.takenAt})
		return
	}
	waiting := "a goroutine waits for " + culprit.waitsFor
	m.failIn(culprit, "is deadlocked: "+waiting+" while it holds a mutex")
	waitingAt := m.Failure.Stack[:min(len(m.Failure.Stack), 2)]
	m.Failure.Stack = append(waitingAt, "the mutex was locked in "+held.takenAt)
}

// failIn lets a paused goroutine add its own stack to the failure.
func (m *Machine) failIn(g *Goroutine, text string) {
	m.failStuck(text, nil)
	m.run(g)
}

// currentFrames lists the frames of the module "solution", which the builder makes.
func currentFrames() []string {
	callers := make([]uintptr, 32)
	count := runtime.Callers(1, callers)
	frames := runtime.CallersFrames(callers[:count])
	places := []string{}
	for hasMore := true; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		module, file, _ := strings.Cut(frame.File, "/")
		if !strings.HasPrefix(module, "solution") {
			continue
		}
		_, function, _ := strings.Cut(path.Base(frame.Function), ".")
		function = strings.ReplaceAll(function, "(*Raft).", "")
		places = append(places, fmt.Sprintf("%s (%s:%d)", function, file, frame.Line))
	}
	return places
}
