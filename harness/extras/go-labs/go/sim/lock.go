package sim

import (
	"slices"
	"time"
)

// sleepingHoldMax is the longest time for which an observer excuses a holder that sleeps.
const sleepingHoldMax = time.Second

// starvationTime is the wait after which Go's mutex stops new goroutines from getting ahead.
const starvationTime = time.Millisecond

// A Queue holds waiting goroutines, the oldest first.
type Queue struct {
	waiting []*Goroutine
}

// Wait blocks the running goroutine in the queue.
func (q *Queue) Wait(reason string) {
	q.waiting = append(q.waiting, Self())
	Wait(reason)
}

// WakeOne does nothing if the queue is empty.
func (q *Queue) WakeOne() {
	if len(q.waiting) > 0 {
		q.waiting[0].Wake()
		q.waiting = q.waiting[1:]
	}
}

// WakeAll empties the queue.
func (q *Queue) WakeAll() {
	for len(q.waiting) > 0 {
		q.WakeOne()
	}
}

// A Lock has the methods of sync.RWMutex. It knows its holders, to explain a deadlock.
//
// The order is Go's. Waiting writers wake one at a time, the oldest first. A running goroutine may
// get ahead of the woken one. If that one has waited for long, the lock starves: each Unlock then
// hands it to the next in the queue. Readers that wait for a writer come before the next writer.
type Lock struct {
	holders     []*Goroutine
	isExclusive bool
	takenAt     string
	takenTime   time.Duration
	// isClaimed is true while a writer holds the lock, or waits only for readers to leave.
	isClaimed  bool
	isWaking   bool
	isStarving bool
	claimant   Queue
	writers    Queue
	readers    Queue
}

// At wraps each method that takes a lock. Asking the runtime for the place would be slow.
func At[F any](place string, method F) F {
	Self().place = place
	return method
}

func (l *Lock) Lock() {
	if !l.approach() {
		return
	}
	if l.isClaimed || l.isStarving {
		l.waitForWriters()
	}
	l.isClaimed = true
	if len(l.holders) > 0 {
		l.waitIn(&l.claimant, 0)
	}
	l.isExclusive = true
	l.giveTo(Self())
}

func (l *Lock) waitForWriters() {
	starvesAt := Active.Now + starvationTime
	l.waitIn(&l.writers, len(l.writers.waiting))
	l.isWaking = false
	for l.isClaimed {
		l.isStarving = Active.Now >= starvesAt
		l.waitIn(&l.writers, 0)
		l.isWaking = false
	}
	if Active.Now < starvesAt || len(l.writers.waiting) == 0 {
		l.isStarving = false
	}
}

func (l *Lock) RLock() {
	if !l.approach() {
		return
	}
	if !l.takeForReading() {
		l.waitIn(&l.readers, len(l.readers.waiting))
	}
}

// approach reports false if the running goroutine goes on without the lock.
func (l *Lock) approach() bool {
	g := Self()
	if g.IsObserver && l.isHeldAcrossInputs() {
		g.skippedLocks = append(g.skippedLocks, l)
		return false
	}
	Poll()
	Yield()
	if g.mayBeLate() {
		Active.LockStall.Pass()
	}
	return true
}

func (l *Lock) isHeldAcrossInputs() bool {
	if len(l.holders) == 0 {
		return false
	}
	chain := l.holders[0].blockers()
	reason := chain[len(chain)-1].waitsFor
	isResting := reason == endOfSleep || reason == endOfLoop
	return reason == RPCReply || isResting && Active.Now-l.takenTime < sleepingHoldMax
}

func (l *Lock) TryLock() bool {
	Interleave()
	if len(l.holders) > 0 || l.isClaimed || l.isStarving {
		return false
	}
	l.isClaimed = true
	l.isExclusive = true
	l.giveTo(Self())
	return true
}

func (l *Lock) TryRLock() bool {
	Interleave()
	return l.takeForReading()
}

// takeForReading gives way to a waiting writer, as in Go. So a nested RLock can deadlock.
func (l *Lock) takeForReading() bool {
	if l.isClaimed {
		return false
	}
	l.giveTo(Self())
	return true
}

func (l *Lock) Unlock() {
	if remove(&Self().skippedLocks, l) {
		return
	}
	if !l.isExclusive {
		Fail("unlocked a mutex that was not locked")
	}
	l.isExclusive = false
	l.isClaimed = false
	l.release()
	for _, reader := range l.readers.waiting {
		l.giveTo(reader)
	}
	l.readers.WakeAll()
	if !l.isWaking && len(l.writers.waiting) > 0 {
		l.isWaking = true
		l.writers.WakeOne()
	}
}

func (l *Lock) RUnlock() {
	if remove(&Self().skippedLocks, l) {
		return
	}
	if l.isExclusive || len(l.holders) == 0 {
		Fail("called RUnlock without RLock")
	}
	l.release()
	if len(l.holders) == 0 {
		l.claimant.WakeOne()
	}
}

func (l *Lock) giveTo(g *Goroutine) {
	l.holders = append(l.holders, g)
	l.takenAt = g.place
	l.takenTime = Active.Now
	g.wantedLock = nil
	g.lockCount++
}

func (l *Lock) release() {
	// Go lets one goroutine unlock what another has locked.
	holder := l.holders[max(0, slices.Index(l.holders, Self()))]
	holder.lockCount--
	remove(&l.holders, holder)
}

func (l *Lock) waitIn(queue *Queue, position int) {
	Self().wantedLock = l
	queue.waiting = slices.Insert(queue.waiting, position, Self())
	Wait("a mutex")
}
