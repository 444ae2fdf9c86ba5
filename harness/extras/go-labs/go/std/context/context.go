// Package context replaces the contexts that can end.
package context

import (
	"container/list"
	"context"
	"fmt"
	"time"

	"flotilla/sim"
)

type cancelable struct {
	context.Context
	done  chan struct{}
	err   error
	cause error
	// children holds the contexts that end with this one, the oldest first.
	children list.List
	// detach makes the parent forget this context. It is nil if the parent does not know it.
	detach func(reason ending)
	// onEnd must not wait. It may be nil.
	onEnd func()
}

// An ending says why a context ends.
type ending struct {
	err   error
	cause error
	// isByAlarm is true if no goroutine runs, so that nothing may wait.
	isByAlarm bool
}

// nearestKey finds the nearest cancelable through contexts that only add values.
type nearestKey struct{}

func (c *cancelable) Done() <-chan struct{} { return c.done }
func (c *cancelable) String() string        { return name(c.Context) + ".WithCancel" }

func (c *cancelable) Err() error {
	if c.err == nil {
		sim.Interleave()
	}
	return c.err
}

func (c *cancelable) Value(key any) any {
	if key == (nearestKey{}) {
		return c
	}
	return c.Context.Value(key)
}

func name(ctx context.Context) string {
	if named, hasName := ctx.(fmt.Stringer); hasName {
		return named.String()
	}
	return fmt.Sprintf("%T", ctx)
}

func (c *cancelable) cancel(cause error) {
	if c.err == nil {
		sim.Interleave()
	}
	c.end(ending{err: context.Canceled, cause: cause})
}

// end returns only once all descendants have ended, even if another goroutine has begun with them.
func (c *cancelable) end(reason ending) {
	if c.err == nil {
		c.err = reason.err
		c.cause = reason.cause
		sim.Close(c.done)
		if c.onEnd != nil {
			c.onEnd()
		}
	}
	if c.children.Len() > 0 && !reason.isByAlarm {
		// As in Go, a goroutine may see that a context has ended before its children have.
		sim.Interleave()
	}
	reason.err = c.err
	reason.cause = c.cause
	for c.children.Len() > 0 {
		c.children.Front().Value.(*cancelable).end(reason)
	}
	if detach := c.detach; detach != nil {
		c.detach = nil
		detach(reason)
	}
}

func derive(parent context.Context) *cancelable {
	if parent == nil {
		panic("cannot create context from nil parent")
	}
	child := &cancelable{Context: parent, done: make(chan struct{})}
	parentDone := parent.Done()
	if parentDone == nil {
		return child
	}
	ancestor, _ := parent.Value(nearestKey{}).(*cancelable)
	if ancestor == nil || ancestor.done != parentDone {
		child.followForeignParent()
	} else if ancestor.err != nil {
		child.end(ending{err: ancestor.err, cause: ancestor.cause})
	} else {
		entry := ancestor.children.PushBack(child)
		child.detach = func(ending) { ancestor.children.Remove(entry) }
	}
	return child
}

type afterFuncer interface {
	AfterFunc(callback func()) (stop func() bool)
}

// followForeignParent watches a parent that has a channel of its own.
func (c *cancelable) followForeignParent() {
	parent := c.Context
	endWithParent := func() { c.end(ending{err: parent.Err(), cause: Cause(parent)}) }
	if parent.Err() != nil {
		endWithParent()
		return
	}
	owner := sim.CurrentProcess
	if notifier, canNotify := parent.(afterFuncer); canNotify {
		stop := notifier.AfterFunc(endWithParent)
		c.detach = func(reason ending) {
			if reason.isByAlarm {
				// The solution's function may wait for a lock.
				owner.Start(func() { stop() })
			} else {
				stop()
			}
		}
		return
	}
	cases := []sim.UntypedCase{{Channel: parent.Done()}, {Channel: c.done}}
	owner.Start(func() {
		if chosen, _, _ := sim.SelectUntyped(cases, false); chosen == 0 {
			endWithParent()
		}
	})
}

func WithCancel(parent context.Context) (context.Context, context.CancelFunc) {
	child := derive(parent)
	return child, func() { child.cancel(nil) }
}

func WithCancelCause(parent context.Context) (context.Context, context.CancelCauseFunc) {
	child := derive(parent)
	return child, child.cancel
}

func Cause(ctx context.Context) error {
	err := ctx.Err()
	if err == nil {
		return nil
	}
	if found, _ := ctx.Value(nearestKey{}).(*cancelable); found != nil && found.cause != nil {
		return found.cause
	}
	return err
}

func AfterFunc(ctx context.Context, body func()) (stop func() bool) {
	callback := sim.Callback(body)
	owner := sim.CurrentProcess
	isDecided := false
	start := func() {
		if !isDecided {
			isDecided = true
			owner.Start(callback)
		}
	}
	watcher := derive(ctx)
	watcher.onEnd = start
	if watcher.err != nil {
		start()
	}
	return func() bool {
		sim.Interleave()
		if isDecided {
			return false
		}
		isDecided = true
		watcher.end(ending{err: context.Canceled})
		return true
	}
}

// An expiring context also ends at its deadline.
type expiring struct {
	*cancelable
	deadline time.Time
	// dueAt is the deadline on the machine's clock, which a print can read without moving it.
	dueAt time.Duration
}

func (e *expiring) Deadline() (time.Time, bool) { return e.deadline, true }

func (e *expiring) String() string {
	left := e.dueAt - sim.Active.Now
	return fmt.Sprintf("%s.WithDeadline(%v [%v])", name(e.Context), e.deadline, left)
}

func WithDeadlineCause(
	parent context.Context, deadline time.Time, cause error,
) (context.Context, context.CancelFunc) {
	child := derive(parent)
	parentDeadline, hasDeadline := parent.Deadline()
	isParentFirst := hasDeadline && parentDeadline.Before(deadline)
	// Stored runs have an alarm for each deadline, until the context's own cancel is called.
	if isParentFirst && sim.IsVaried() {
		return child, func() { child.cancel(nil) }
	}
	left := deadline.Sub(sim.Date())
	expiry := ending{err: context.DeadlineExceeded, cause: cause, isByAlarm: true}
	if left <= 0 {
		child.end(expiry)
	}
	alarm := sim.SetAlarm(left, func() { child.end(expiry) })
	if sim.IsVaried() {
		child.onEnd = func() { alarm.Cancel() }
	}
	cancel := func() {
		child.cancel(nil)
		alarm.Cancel()
	}
	if isParentFirst {
		return child, cancel
	}
	return &expiring{child, deadline, sim.Active.Now + left}, cancel
}

func WithDeadline(parent context.Context, end time.Time) (context.Context, context.CancelFunc) {
	return WithDeadlineCause(parent, end, nil)
}

func WithTimeout(parent context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	return WithTimeoutCause(parent, d, nil)
}

func WithTimeoutCause(
	parent context.Context, timeout time.Duration, cause error,
) (context.Context, context.CancelFunc) {
	return WithDeadlineCause(parent, sim.Date().Add(timeout), cause)
}
