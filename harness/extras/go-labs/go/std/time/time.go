// Package time replaces the members of the standard package that use the real clock.
// As in all packages under std/, a name that is not declared here stays the standard one.
package time

import (
	"time"
	// LoadLocation must also work on Windows and in the grader's sandbox, which have no zone files.
	_ "time/tzdata"

	"flotilla/sim"
	"flotilla/std/settings"
)

func Now() time.Time                         { return sim.Date() }
func Since(start time.Time) time.Duration    { return sim.Date().Sub(start) }
func Until(end time.Time) time.Duration      { return end.Sub(sim.Date()) }
func After(d time.Duration) <-chan time.Time { return NewTimer(d).C }

func Sleep(delay time.Duration) {
	if delay <= 0 && sim.IsVaried() {
		// Go returns at once. The caller may be polling.
		sim.Poll()
		sim.Interleave()
		return
	}
	sim.Sleep(delay)
}

type Timer struct {
	C     <-chan time.Time
	ring  func()
	alarm *sim.Alarm
}

func newTicks() chan time.Time {
	ticks := make(chan time.Time, 1)
	if !settings.KeepsStaleTicks && sim.IsVaried() {
		sim.HideLen(ticks)
	}
	return ticks
}

func NewTimer(delay time.Duration) *Timer {
	ticks := newTicks()
	timer := &Timer{C: ticks, ring: func() { sim.Offer(ticks, Now()) }}
	timer.restart(delay)
	return timer
}

func AfterFunc(delay time.Duration, body func()) *Timer {
	owner := sim.CurrentProcess
	callback := sim.Callback(body)
	timer := &Timer{ring: func() { owner.Start(callback) }}
	timer.restart(delay)
	return timer
}

func (t *Timer) Stop() bool {
	if t.ring == nil {
		panic("time: Stop called on uninitialized Timer")
	}
	sim.Interleave()
	return t.stop()
}

func (t *Timer) Reset(delay time.Duration) bool {
	if t.ring == nil {
		panic("time: Reset called on uninitialized Timer")
	}
	sim.Interleave()
	return t.restart(delay)
}

func (t *Timer) stop() (wasActive bool) {
	wasActive = t.alarm.Cancel()
	if !settings.KeepsStaleTicks && sim.Len(t.C) > 0 {
		sim.Drain(t.C)
		return true
	}
	return wasActive
}

func (t *Timer) restart(delay time.Duration) (wasActive bool) {
	wasActive = t.stop()
	t.alarm = sim.SetAlarm(delay, t.ring)
	return wasActive
}

type Ticker struct {
	C     <-chan time.Time
	timer *Timer
}

func Tick(interval time.Duration) <-chan time.Time {
	if interval <= 0 {
		return nil
	}
	return NewTicker(interval).C
}

func NewTicker(interval time.Duration) *Ticker {
	if interval <= 0 {
		panic("non-positive interval for NewTicker")
	}
	ticks := newTicks()
	ticker := &Ticker{C: ticks, timer: &Timer{C: ticks}}
	ticker.restart(interval)
	return ticker
}

func (t *Ticker) Stop() {
	if t.timer != nil {
		t.timer.Stop()
	}
}

func (t *Ticker) Reset(interval time.Duration) {
	if interval <= 0 {
		panic("non-positive interval for Ticker.Reset")
	}
	if t.timer == nil {
		panic("time: Reset called on uninitialized Ticker")
	}
	sim.Interleave()
	t.restart(interval)
}

func (t *Ticker) restart(interval time.Duration) {
	timer := t.timer
	owner := sim.CurrentProcess
	startedAt := sim.Active.Now
	timer.ring = func() {
		if owner.HasEnded {
			return
		}
		sim.Offer(timer.C, Now())
		delay := interval
		if sim.IsVaried() {
			// A late tick does not move the later ones.
			delay -= (sim.Active.Now - startedAt) % interval
		}
		timer.alarm = sim.SetAlarm(delay, timer.ring)
	}
	timer.restart(interval)
}
