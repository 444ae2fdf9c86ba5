// Package sync replaces the members of the standard package that block, or that do not repeat.
package sync

import (
	"sync"

	"flotilla/sim"
)

// lock has a name that does not hide the method Lock when it is embedded.
type lock = sim.Lock

type Mutex struct{ lock }

type RWMutex struct{ lock }

func (m *RWMutex) RLocker() sync.Locker { return readLocker{m} }

type readLocker struct{ mutex *RWMutex }

func (r readLocker) Lock()   { r.mutex.RLock() }
func (r readLocker) Unlock() { r.mutex.RUnlock() }

type Cond struct {
	L sync.Locker
	// tickets has one counter for each waiting goroutine, the oldest first.
	tickets []*sim.Counter
	// original is the address at the first use.
	original *Cond
}

func NewCond(locker sync.Locker) *Cond { return &Cond{L: locker} }

func (c *Cond) approach() {
	if c.original == nil {
		c.original = c
	}
	if c.original != c {
		panic("sync.Cond is copied")
	}
	sim.Interleave()
}

func (c *Cond) Signal() {
	c.approach()
	if len(c.tickets) > 0 {
		c.tickets[0].Done()
		c.tickets = c.tickets[1:]
	}
}

func (c *Cond) Broadcast() {
	c.approach()
	for _, ticket := range c.tickets {
		ticket.Done()
	}
	c.tickets = nil
}

// Wait takes its ticket before it unlocks. So only a signal that is sent without the lock is lost.
func (c *Cond) Wait() {
	c.approach()
	ticket := &sim.Counter{Pending: 1}
	c.tickets = append(c.tickets, ticket)
	c.L.Unlock()
	ticket.WaitFor("a sync.Cond")
	c.L.Lock()
}

type WaitGroup struct{ tasks sim.Counter }

func (w *WaitGroup) Add(delta int) {
	sim.Interleave()
	w.tasks.Add(delta)
	if w.tasks.Pending < 0 {
		panic("sync: negative WaitGroup counter")
	}
}

func (w *WaitGroup) Done() {
	w.Add(-1)
}

// Go counts a task as done after runtime.Goexit, but not after a panic.
func (w *WaitGroup) Go(task func()) {
	w.Add(1)
	callback := sim.Callback(task)
	sim.Start(func() {
		defer func() {
			if cause := recover(); cause != nil {
				panic(cause)
			}
			w.Done()
		}()
		callback()
	})
}

func (w *WaitGroup) Wait() {
	sim.Interleave()
	if w.tasks.Pending == 0 {
		return
	}
	w.tasks.Wait()
	sim.Interleave()
	if w.tasks.Pending > 0 && sim.IsVaried() {
		panic("sync: WaitGroup is reused before previous Wait has returned")
	}
}
