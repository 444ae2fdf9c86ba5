package sim

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// longWait is the time after which a wait for a mutex is worth explaining.
const longWait = 2 * time.Second

// lockedOutTime is half of the time that the labs allow for a whole test.
const lockedOutTime = time.Minute

// IsLockedOut reports whether a goroutine has long waited for a mutex whose holder stands still.
// A test need not go on then, and would become ever slower, because its servers' goroutines pile up.
func (m *Machine) IsLockedOut(g *Goroutine) bool {
	if g == nil || g.wantedLock == nil || m.Now-g.waitingSince < lockedOutTime {
		return false
	}
	// The mutex may just have been released.
	if len(g.wantedLock.holders) == 0 {
		return false
	}
	chain := g.blockers()
	culprit := chain[len(chain)-1]
	isWaiting := culprit.waitsFor != "" && culprit.waitsFor != endOfSleep &&
		!slices.Contains(m.runnable, culprit)
	return culprit.HasEnded || isWaiting && m.Now-culprit.waitingSince >= lockedOutTime
}

// Waiters are goroutines that wait for the same thing at the same place.
type Waiters struct {
	Count int
	// Reason completes "they wait for".
	Reason string
	Stack  []string
	// since is the time at which the longest of the waits began.
	since    time.Duration
	isRecent bool
}

// IsSuspect reports whether the test may be waiting for these goroutines. The tester has called
// them, they wait in the student's code, and one has begun to wait since the test did.
// The student's own loops are meant to wait, and old waits may belong to a server that was killed.
func (w *Waiters) IsSuspect() bool {
	return w.isRecent && IsOwnFrame(w.Stack[0]) && !IsOwnFrame(w.Stack[len(w.Stack)-1])
}

func (w *Waiters) rank() int {
	switch {
	case w.IsSuspect():
		return 0
	case slices.ContainsFunc(w.Stack, IsOwnFrame):
		return 1
	}
	return 2
}

// GroupWaiters lists the suspects, then the student's other goroutines, and then the tester's.
// Among equals, the longest wait comes first.
// The machine cannot run afterwards.
func (m *Machine) GroupWaiters(test *Goroutine) (groups []*Waiters) {
	groupsByText := map[string]*Waiters{}
	for _, g := range m.goroutines {
		stack := m.Stack(g)
		if len(stack) == 0 {
			continue
		}
		reason := g.waitsFor
		if reason == "" {
			reason = "a turn to run"
		}
		if g.wantedLock != nil && len(g.wantedLock.holders) > 0 {
			reason += " that was locked in " + g.wantedLock.takenAt
		}
		text := fmt.Sprint(reason, stack)
		if groupsByText[text] == nil {
			groupsByText[text] = &Waiters{Reason: reason, Stack: stack, since: g.waitingSince}
			groups = append(groups, groupsByText[text])
		}
		group := groupsByText[text]
		group.Count++
		group.isRecent = group.isRecent || g.waitingSince >= test.waitingSince
		group.since = min(group.since, g.waitingSince)
	}
	slices.SortStableFunc(groups, func(a, b *Waiters) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), cmp.Compare(a.since, b.since))
	})
	return groups
}

// Stack returns the places of a paused goroutine. The machine cannot run afterwards.
func (m *Machine) Stack(g *Goroutine) []string {
	if !g.hasBegun || g.HasEnded {
		return nil
	}
	m.failIn(g, "")
	return m.Failure.Stack
}

// ExplainStuckMutex returns nil unless a goroutine waits for a mutex that has been held for long.
// It prefers the suspect, and then the newest goroutine, because old ones may belong to a server
// that was killed. The machine cannot run afterwards.
func (m *Machine) ExplainStuckMutex(suspect *Goroutine) *Failure {
	candidates := append(slices.Clone(m.goroutines), suspect)
	slices.Reverse(candidates)
	_, hasAlarm := m.NextAlarm()
	canGoOn := hasAlarm || len(m.runnable) > 0
	for _, g := range candidates {
		lock := g.wantedLock
		if lock == nil || len(lock.holders) == 0 {
			continue
		}
		if canGoOn && m.Now-lock.takenTime < longWait {
			continue
		}
		chain := g.blockers()
		culprit := chain[len(chain)-1]
		hasWaitedLong := culprit.waitsFor != "" && m.Now-culprit.waitingSince >= longWait
		if culprit.HasEnded || !canGoOn || hasWaitedLong {
			m.failWithDeadlock(g)
			return m.Failure
		}
	}
	return nil
}

// Frames lists the running goroutine's places in the solution, the innermost first.
func Frames() []string {
	return currentFrames()
}
