// Package context replaces the contexts that can end.
package context

import (
	"context"
	"time"

	"flotilla/sim"
)

type cancelable struct {
	context.Context
	done     chan struct{}
	deadline time.Time
	err      error
	cause    error
	children []*cancelable
}

// nearestKey finds the nearest cancelable through contexts that only add values.
type nearestKey struct{}

func (c *cancelable) Done() <-chan struct{}       { return c.done }
func (c *cancelable) Err() error                  { return c.err }
func (c *cancelable) Deadline() (time.Time, bool) { return c.deadline, !c.deadline.IsZero() }

func (c *cancelable) Value(key any) any {
	if key == (nearestKey{}) {
		return c
	}
	return c.Context.Value(key)
}

func (c *cancelable) end(err, cause error) {
	if c.err != nil {
		return
	}
	c.err = err
	c.cause = cause
	sim.Close(c.done)
	for _, child := range c.children {
		child.end(err, cause)
	}
}

func nearest(ctx context.Context) *cancelable {
	if ctx.Done() == nil {
		return nil
	}
	found, _ := ctx.Value(nearestKey{}).(*cancelable)
	return found
}

func derive(parent context.Context) *cancelable {
	child := &cancelable{Context: parent, done: make(chan struct{})}
	child.deadline, _ = parent.Deadline()
	if ancestor := nearest(parent); ancestor != nil {
		ancestor.children = append(ancestor.children, child)
		if ancestor.err != nil {
			child.end(ancestor.err, ancestor.cause)
		}
	}
	return child
}

func WithCancel(parent context.Context) (context.Context, context.CancelFunc) {
	child := derive(parent)
	return child, func() { child.end(context.Canceled, nil) }
}

func WithCancelCause(parent context.Context) (context.Context, context.CancelCauseFunc) {
	child := derive(parent)
	return child, func(cause error) { child.end(context.Canceled, cause) }
}

func WithDeadline(parent context.Context, end time.Time) (context.Context, context.CancelFunc) {
	child := derive(parent)
	if child.deadline.IsZero() || end.Before(child.deadline) {
		child.deadline = end
	}
	expire := func() { child.end(context.DeadlineExceeded, nil) }
	left := end.Sub(sim.Date())
	if left <= 0 {
		expire()
	}
	alarm := sim.SetAlarm(left, expire)
	return child, func() {
		alarm.Cancel()
		child.end(context.Canceled, nil)
	}
}

func WithTimeout(parent context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	return WithDeadline(parent, sim.Date().Add(d))
}

func Cause(ctx context.Context) error {
	if found := nearest(ctx); found != nil && found.cause != nil {
		return found.cause
	}
	return ctx.Err()
}
