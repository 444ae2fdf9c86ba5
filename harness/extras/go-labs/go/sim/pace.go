package sim

// This file runs a whole test on one machine. No kit moves the clock there, so work takes time.

import (
	"math/rand/v2"
	"slices"
	"time"
)

const (
	// switchTime is the cost of the work between two switches on an idle computer.
	switchTime = 15 * time.Microsecond
	// stealingTime is the wait after which another core takes a runnable goroutine.
	stealingTime = 300 * time.Microsecond
	// A timer rings late by an amount between these two, as Go's timers do.
	timerLagMin = 50 * time.Microsecond
	timerLagMax = time.Millisecond

	// Clients that send as fast as they can would keep a core busy for the whole test.
	// So new goroutines start later while there is more than one switch per sustainedGap.
	sustainedGap     = 100 * time.Microsecond
	sustainedByteGap = 200 * time.Nanosecond
	freeBacklog      = 50 * time.Millisecond
	backlogPerLag    = 50
	startLagMax      = 4 * time.Millisecond
	// If that is not enough, the clients wait for the next multiple of clientBeat.
	clientBacklog = 300 * time.Millisecond
	clientBeat    = 250 * time.Millisecond
	backlogMax    = time.Second

	// A goroutine is busy after so many steps without a wait. It then has to rest now and then.
	busySteps      = 1000
	computingRest  = 100 * time.Microsecond
	lockedStepsMax = 1_000_000
	// After so many rests it is taken to be polling, and gets fewer steps and longer rests.
	computingRestsMax = 1000
	pollingSteps      = 50
	pollingRest       = time.Millisecond

	// A shuffled schedule switches goroutines at one in so many yields, on average.
	yieldsPerSwitch = 8

	// A loop that holds a mutex or has a counter rests after turnsPerRest turns.
	turnsPerRest  = 1 << 20
	pacedTurnsMax = 500 * turnsPerRest

	// A livelock whose work keeps growing could need hours to reach the time limit.
	// So a test ends once it is excessWorkMax ahead of what a real core could have done by now.
	// Work is counted in encoded bytes.
	excessWorkMax = 3_000_000_000
	workPerSwitch = 300
	timePerWork   = 10 * time.Nanosecond
)

type pace struct {
	Schedule
	delayer
	seed uint64
	// workedUntil is when a computer that needs sustainedGap per switch would have caught up.
	workedUntil time.Duration
	lastReading time.Duration
	// lastReadingStep is the moment of that reading, as a coarse clock tells moments apart.
	lastReadingStep step
	hasCoarseClock  bool
	batchesTimers   bool
	isStopped       bool
	// queued is the number of goroutines that were left runnable at the last switch.
	queued int
	work   int64
}

// NewPacedMachine makes a machine for Run.
func NewPacedMachine(seed uint64, schedule Schedule) *Machine {
	m := NewMachine(seed)
	m.pace = &pace{Schedule: schedule, delayer: newDelayer(seed), seed: seed}
	m.pace.hasCoarseClock = Trait("the clock is coarse", 4) == 3
	m.pace.batchesTimers = Trait("timers ring in batches", 2) == 1
	// Package variables may hold timers.
	m.clock = startup.clock
	m.offset = m.randomTime(time.Second)
	if IsVaried() {
		m.offset += startup.offset
	}
	return m
}

// Run goes on until Stop or a failure. It reports false if the limit comes first,
// if the machine is overworked, if nothing can happen anymore, or if isHopeless says so.
func (m *Machine) Run(limit time.Duration, isHopeless func() bool) bool {
	for !m.pace.isStopped && m.Failure == nil {
		if m.IsOverworked() || isHopeless() {
			return false
		}
		if len(m.runnable) == 0 {
			at, exists := m.NextAlarm()
			if !exists {
				return false
			}
			m.Now = max(m.Now, at)
		}
		if m.Now >= limit {
			m.Now = limit
			return false
		}
		m.reseedIfDue()
		m.ringDue()
		if len(m.runnable) > 0 {
			m.run(m.takeRunnable())
			m.Now += switchTime
			m.addLoad(sustainedGap)
			m.pace.work += workPerSwitch
		}
	}
	return true
}

// IsOverworked reports whether the test has done all the work that it may.
func (m *Machine) IsOverworked() bool {
	affordableWork := int64(m.Now / timePerWork)
	return m.pace.work-affordableWork >= excessWorkMax
}

// Work is counted in encoded bytes, and a switch counts as workPerSwitch of them.
func (m *Machine) Work() int64 {
	return m.pace.work
}

// Stop ends Run. It does not return.
func Stop() {
	Active.pace.isStopped = true
	pause()
}

func (m *Machine) takeRunnable() *Goroutine {
	position := 0
	// A delay of the only goroutine must not change its later random numbers.
	if IsVaried() && len(m.runnable) == 1 {
		position = 0
	} else if m.pace.IsShuffled {
		position = m.Random.IntN(len(m.runnable))
	} else if len(m.runnable) > m.pace.queued && m.Now-m.runnable[0].wokenAt < stealingTime {
		// Go runs the goroutine that was just woken, and otherwise the oldest.
		position = len(m.runnable) - 1
	}
	next := m.runnable[position]
	m.runnable = slices.Delete(m.runnable, position, position+1)
	m.pace.queued = len(m.runnable)
	return next
}

func (m *Machine) addLoad(work time.Duration) {
	backlog := max(m.pace.workedUntil-m.Now, 0) + work
	m.pace.workedUntil = m.Now + min(backlog, backlogMax)
}

// ChargeEncoding adds the work of encoding to the load.
func ChargeEncoding(byteCount int) {
	if Active.pace != nil && Self().printDepth == 0 {
		Active.addLoad(time.Duration(byteCount) * sustainedByteGap)
		Active.pace.work += int64(byteCount)
	}
}

func (m *Machine) randomTime(limit time.Duration) time.Duration {
	return time.Duration(m.Random.Int64N(int64(limit)))
}

// timerLag is random, unless timers ring in batches. An idle Go program looks at its timers once per
// millisecond, which keeps two servers with the same timeout in step.
func (m *Machine) timerLag(delay time.Duration) time.Duration {
	if m.pace.batchesTimers && delay >= timerLagMax {
		return timerLagMax - (m.Now+delay)%timerLagMax
	}
	return timerLagMin + m.randomTime(min(delay, timerLagMax))
}

// admit makes a new goroutine runnable, at once or after the lag that the load causes.
func (m *Machine) admit(g *Goroutine) {
	if m.pace == nil || !m.pace.SlowsUnderLoad {
		g.Wake()
		return
	}
	lag := (m.pace.workedUntil - m.Now - freeBacklog) / backlogPerLag
	if lag <= 0 {
		g.Wake()
		return
	}
	m.addAlarm(min(lag, startLagMax), g.Wake)
}

// PaceClient holds a test's client under heavy load. All clients go on together, so they still race.
func PaceClient() {
	m := Active
	if m.pace == nil || !m.pace.SlowsUnderLoad || m.running.lockCount > 0 {
		return
	}
	if m.pace.workedUntil-m.Now > clientBacklog {
		m.rest(clientBeat - m.Now%clientBeat)
	}
}

func (m *Machine) rest(duration time.Duration) {
	m.addAlarm(duration, m.running.Wake)
	pause()
}

func (m *Machine) yieldPaced() {
	g := m.running
	if g.printDepth > 0 {
		return
	}
	maySwitch := m.pace.IsShuffled && !g.isBusy && len(m.runnable) > 0
	if duration, isHeld := m.chooseDelay(); isHeld {
		m.rest(duration)
	} else if maySwitch && m.Random.IntN(yieldsPerSwitch) == 0 {
		g.Wake()
		pause()
	}
}

// countStep lets time pass for a goroutine that may be polling.
func (m *Machine) countStep() {
	g := m.running
	if g.IsUninterrupted {
		return
	}
	if g.lockCount > 0 || g.printDepth > 0 {
		// A rest is better taken once the mutex is free, and the print is over.
		g.lockedSteps++
		if g.lockedSteps < lockedStepsMax {
			return
		}
	} else {
		g.lockedSteps = 0
	}
	g.steps++
	if g.steps < busySteps {
		return
	}
	g.isBusy = true
	g.turns = 0
	g.busyRests++
	if g.busyRests < computingRestsMax {
		g.steps = 0
		m.rest(computingRest)
	} else {
		g.steps = busySteps - pollingSteps
		m.rest(pollingRest)
	}
}

func (m *Machine) countTurn() {
	g := m.running
	g.turns++
	if g.turns%turnsPerRest != 0 {
		return
	}
	if g.turns == pacedTurnsMax {
		m.failStuck("is in a loop that does not end", currentFrames())
	}
	m.rest(pollingRest)
}

// effort counts what a goroutine has done since it last waited for anything but a mutex.
type effort struct {
	steps       int
	lockedSteps int
	turns       int
	isBusy      bool
}

// A step lasts until a goroutine's next switch, lock or atomic.
type step struct {
	at     time.Duration
	number int
}

// readClock is later at each call. A few more readings change no time after the next switches.
// A coarse clock, as macOS and Windows have, gives the same reading within one step.
func (m *Machine) readClock() time.Duration {
	now := step{m.Now, m.running.steps}
	if m.pace.hasCoarseClock && now == m.pace.lastReadingStep {
		return m.pace.lastReading
	}
	reading := max(m.Now, m.pace.lastReading+time.Microsecond)
	if m.running.printDepth == 0 {
		m.pace.lastReading = reading
		m.pace.lastReadingStep = now
		m.Now = max(m.Now, reading-timerLagMin)
	}
	return reading
}

// mapRandom does not draw from a paced machine's generator, so a loop that prints changes nothing.
func (m *Machine) mapRandom() *rand.Rand {
	if m.pace == nil {
		return m.Random
	}
	moment := uint64(m.Now) + uint64(m.running.steps)
	return rand.New(rand.NewPCG(m.pace.seed, moment))
}

// BeginPrint opens a statement that leaves no mark on the schedule. Until EndPrint, the goroutine
// takes free locks without yielding, and reads the clock without moving it.
func BeginPrint() { Self().printDepth++ }
func EndPrint()   { Self().printDepth-- }
