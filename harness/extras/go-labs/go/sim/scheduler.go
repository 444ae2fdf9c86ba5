// Package sim runs the goroutines of a server one at a time, on a virtual clock.
// A seed decides their order. The rewritten solution calls this package wherever Go's own
// scheduler would have a choice.
package sim

import (
	"log"
	"math/rand/v2"
	"os"
	"reflect"
	"runtime"
	"slices"
	"time"
)

const (
	// switchesMax ends goroutines that keep waking each other while no time passes.
	switchesMax = 500_000
	// A late goroutine goes on after so many inputs or so much time, whichever comes first.
	lateInputsMax = 4
	lateTimeMax   = 20 * time.Millisecond
	// Work on a reply may be later, because the network could have been that slow.
	lateReplyTimeMax = time.Second
)

// A Machine is one life of one server, from a boot to a crash.
type Machine struct {
	Random *rand.Rand
	// Failure is the first panic or deadlock. Nothing runs after it.
	Failure *Failure
	// Lateness is the probability that a goroutine is held back where it could be.
	Lateness float64
	// LockStall comes before each Lock, and ServiceStall between two reads of applyCh.
	LockStall    Stall
	ServiceStall Stall

	clock
	// pace is nil if the kit moves the clock.
	pace       *pace
	goroutines []*Goroutine
	runnable   []*Goroutine
	late       []*Goroutine
	spinning   []*Goroutine
	running    *Goroutine
	paused     chan struct{}
	channels   map[any]*channel
	variables  []reflect.Value
	isShutDown bool

	forbidsStalls bool
	// delayWatch is nil except in the runs that explain a failure.
	delayWatch *DelayWatch
}

// A Goroutine is a real goroutine that runs only when it is its turn.
type Goroutine struct {
	// IsPunctual keeps it from being late.
	IsPunctual bool
	// IsUninterrupted keeps it from yielding at all.
	IsUninterrupted bool
	// IsObserver lets it pass a mutex whose holder sleeps or is in a Call. It must only read.
	IsObserver bool
	// HasReply is true from the reply to a Call until the next wait. New goroutines inherit it.
	HasReply bool
	HasEnded bool

	process      *Process
	turn         chan struct{}
	place        string
	waitsFor     string
	wantedLock   *Lock
	skippedLocks []*Lock
	lockCount    int
	lateInputs   int
	alarm        *Alarm
	loops        loopCounts
	laps         lapCount
	selects      [][]*selectCase
	// startedAt has the frames of its go statement, if delays are watched.
	startedAt []string

	hasBegun     bool
	wokenAt      time.Duration
	waitingSince time.Duration
	printDepth   int
	busyRests    int
	waitCount    int
	effort
	trail
}

// startup is the machine on which package variables are initialized. It never runs.
var startup = NewMachine(0)

// Active is the machine whose code runs now.
var Active = startup

// startupBodies were started by init functions. Each machine runs its own copy of them.
var startupBodies []func()

// Answers is the real standard output. The solution's prints go to standard error.
var Answers = os.Stdout

func init() {
	os.Stdout = os.Stderr
	log.SetFlags(0)
}

// IsStartingUp reports whether packages are still being initialized.
func IsStartingUp() bool {
	return Active == startup
}

// NewMachine makes a machine without goroutines.
func NewMachine(seed uint64) *Machine {
	return &Machine{
		Random:   rand.New(rand.NewPCG(seed, 0)),
		clock:    clock{offset: time.Duration(seed)},
		running:  &Goroutine{process: firstProcess},
		paused:   make(chan struct{}),
		channels: map[any]*channel{},
	}
}

// Activate must be called before any other method, whenever another machine has been active.
func (m *Machine) Activate() {
	if Active == m {
		return
	}
	isFirstTime := m.variables == nil
	swapVariables(Active, m)
	Active = m
	if isFirstTime {
		for _, body := range startupBodies {
			Start(body)
		}
	}
}

// Settle runs goroutines until all of them wait.
func (m *Machine) Settle() {
	m.runAll()
	// A busy loop may have been waiting for something that has just happened.
	wakeAll(&m.spinning)
	m.runAll()
}

func (m *Machine) runAll() {
	for switches := 0; len(m.runnable) > 0 && m.Failure == nil; switches++ {
		position := m.Random.IntN(len(m.runnable))
		next := m.runnable[position]
		if switches == switchesMax {
			m.failIn(next, "has goroutines that never come to rest")
			return
		}
		m.runnable = slices.Delete(m.runnable, position, position+1)
		m.run(next)
	}
	m.resumeSkipped()
}

func (m *Machine) run(g *Goroutine) {
	g.process.enter()
	m.running = g
	g.hasBegun = true
	g.turn <- struct{}{}
	<-m.paused
}

// CountInput wakes the late goroutines that have missed enough inputs.
func (m *Machine) CountInput() {
	for _, g := range slices.Clone(m.late) {
		g.lateInputs--
		if g.lateInputs == 0 {
			g.wakeFrom(&m.late)
		}
	}
}

// ShutDown frees all goroutines.
func (m *Machine) ShutDown() {
	m.isShutDown = true
	for len(m.goroutines) > 0 {
		m.run(m.goroutines[0])
	}
}

// Start makes a goroutine on the active machine.
func Start(body func()) *Goroutine {
	m := Active
	g := &Goroutine{process: CurrentProcess}
	if m == startup {
		startupBodies = append(startupBodies, body)
		return g
	}
	m.goroutines = append(m.goroutines, g)
	m.admit(g)
	w := takeWorker()
	g.turn = w.turn
	w.job = func() {
		defer m.finish(g)
		if !m.isShutDown {
			callBody(body)
		}
		w.retire()
	}
	return g
}

func (m *Machine) finish(g *Goroutine) {
	if cause := recover(); cause != nil {
		m.failWithPanic(cause)
		close(g.turn)
	}
	g.HasEnded = true
	m.goroutines = withoutRecent(m.goroutines, g)
	m.paused <- struct{}{}
}

// Go replaces the keyword: `go f(x)` becomes `Go(f)(x)`, so x is still evaluated at once.
func Go[F any](function F) F {
	value := reflect.ValueOf(function)
	call := value.Call
	if value.Type().IsVariadic() {
		call = value.CallSlice
	}
	startedAt := watchedFrames()
	starter := func(arguments []reflect.Value) (results []reflect.Value) {
		child := Start(func() {
			Yield()
			callValue(call, arguments)
		})
		child.HasReply = Self().HasReply
		child.startedAt = startedAt
		Active.handTrailTo(child)
		Interleave()
		for n := range value.Type().NumOut() {
			results = append(results, reflect.Zero(value.Type().Out(n)))
		}
		return results
	}
	return reflect.MakeFunc(value.Type(), starter).Interface().(F)
}

// Self returns the running goroutine.
func Self() *Goroutine {
	return Active.running
}

// GoroutineCount counts the goroutines of the active machine.
func GoroutineCount() int {
	return len(Active.goroutines)
}

// Wake ends a goroutine's Wait.
func (g *Goroutine) Wake() {
	if !g.process.HasEnded {
		g.wokenAt = Active.Now
		Active.runnable = append(Active.runnable, g)
	}
}

// Wait blocks until Wake. The reason completes "it waits for".
func Wait(reason string) {
	g := Self()
	g.waitsFor = reason
	g.waitingSince = Active.Now
	if g.wantedLock == nil {
		g.loops = loopCounts{}
		g.HasReply = false
		g.effort = effort{}
		g.heldFor = 0
		g.isJustAfterPlace = false
		g.waitCount++
	}
	pause()
	g.waitsFor = ""
}

func pause() {
	m := Active
	g := m.running
	if m == startup {
		Panic("a package waits while it is initialized, which is not supported")
	}
	if !m.isShutDown {
		m.paused <- struct{}{}
		g.awaitTurn()
	}
	if m.isShutDown {
		runtime.Goexit()
	}
	if m.Failure != nil {
		m.Failure.Stack = currentFrames()
		pause()
	}
}

// Yield lets other goroutines, and sometimes later inputs, get ahead of this one.
func Yield() {
	m := Active
	g := m.running
	if g.IsUninterrupted {
		return
	}
	if m.pace != nil {
		m.yieldPaced()
		return
	}
	if g.mayBeLate() && m.Random.Float64() < m.Lateness {
		g.lateInputs = 1 + m.Random.IntN(lateInputsMax)
		limit := lateTimeMax
		if g.HasReply && m.Random.IntN(2) == 0 {
			limit = lateReplyTimeMax
		}
		g.holdIn(&m.late, limit, nil)
	} else if len(m.runnable) > 0 && m.Random.IntN(3) == 0 {
		g.Wake()
		pause()
	}
}

func (g *Goroutine) mayBeLate() bool {
	return g.lockCount == 0 && !g.IsPunctual && !g.IsUninterrupted && g.loops.idle < busyTurns/2
}

// Atomic wraps each function of sync/atomic, so that goroutines may switch there.
func Atomic[F any](function F) F {
	Poll()
	Yield()
	return function
}

// restIn waits in a list until somebody calls wakeFrom, or the time is over.
func (g *Goroutine) restIn(list *[]*Goroutine, limit time.Duration) {
	g.enterRest(list, limit)
	pause()
}

func (g *Goroutine) enterRest(list *[]*Goroutine, limit time.Duration) {
	*list = append(*list, g)
	g.alarm = SetAlarm(limit, func() { g.wakeFrom(list) })
}

func (g *Goroutine) wakeFrom(list *[]*Goroutine) {
	remove(list, g)
	g.alarm.Cancel()
	g.Wake()
}

func wakeAll(list *[]*Goroutine) {
	for len(*list) > 0 {
		(*list)[0].wakeFrom(list)
	}
}

// withoutRecent searches from the end, because thousands of stuck goroutines may come first.
func withoutRecent(goroutines []*Goroutine, g *Goroutine) []*Goroutine {
	for position := len(goroutines) - 1; position >= 0; position-- {
		if goroutines[position] == g {
			return slices.Delete(goroutines, position, position+1)
		}
	}
	return goroutines
}

// remove reports whether the item was in the list.
func remove[T comparable](list *[]T, item T) bool {
	position := slices.Index(*list, item)
	if position < 0 {
		return false
	}
	*list = slices.Delete(*list, position, position+1)
	return true
}
