package sim

import (
	"math/rand/v2"
	"slices"
	"time"
)

// A WatchedDelay is one time that a goroutine is held back, on a machine whose clock the kit moves.
type WatchedDelay struct {
	// Number counts the machine's delays from 1.
	Number int
	// Stack has the solution's frames, innermost first. It may be empty.
	Stack []string
	// IsBeforeStart is true if the goroutine has not begun. Stack then has its go statement.
	IsBeforeStart bool
	// IsOfService is true if the service is held. Stack then has a send that waits for it.
	IsOfService bool
}

// A DelayWatch reports delays, and may skip some for an experiment.
// It changes no run unless it skips one.
type DelayWatch struct {
	// SkipFrom is the number of the first delay to skip, or 0. Later delays at the same place are
	// skipped too, because they could do the same harm.
	SkipFrom int
	OnHold   func(WatchedDelay)
	OnResume func(WatchedDelay)
	Draws    *Tape

	count        int
	firstSkipped *WatchedDelay
	// skipped goroutines go on as soon as all others wait, so they take no other's random numbers.
	skipped []*Goroutine
}

// WatchDelays must be called before the machine's first draw.
func (m *Machine) WatchDelays(watch *DelayWatch) {
	watch.Draws = &Tape{source: m.Random}
	m.Random = rand.New(watch.Draws)
	m.delayWatch = watch
}

// watchedFrames returns nil unless delays are watched or described, because reading the stack is slow.
func watchedFrames() []string {
	isDescribing := Active.pace != nil && Active.pace.isDescribing
	if Active.delayWatch == nil && !isDescribing {
		return nil
	}
	return currentFrames()
}

// holdIn delays the running goroutine. serviceChannel is nil unless that goroutine is the service.
func (g *Goroutine) holdIn(list *[]*Goroutine, limit time.Duration, serviceChannel any) {
	watch := Active.delayWatch
	if watch == nil {
		g.restIn(list, limit)
		return
	}
	watch.count++
	delay := WatchedDelay{Number: watch.count, IsOfService: serviceChannel != nil}
	if !delay.IsOfService {
		delay.Stack = currentFrames()
	}
	if len(delay.Stack) == 0 && len(g.startedAt) > 0 {
		delay.Stack = g.startedAt[:1]
		delay.IsBeforeStart = true
	}
	if watch.skips(delay) {
		g.leaveStandIn(list, limit)
		watch.skipped = append(watch.skipped, g)
		pause()
		return
	}
	watch.OnHold(delay)
	g.restIn(list, limit)
	if delay.IsOfService {
		delay.Stack = firstSenderFrames(serviceChannel)
	}
	watch.OnResume(delay)
}

func (w *DelayWatch) skips(delay WatchedDelay) bool {
	if delay.Number == w.SkipFrom {
		w.firstSkipped = &delay
	}
	first := w.firstSkipped
	return first != nil && first.IsOfService == delay.IsOfService && slices.Equal(first.Stack, delay.Stack)
}

// leaveStandIn lets an empty goroutine wait in this one's place, so the server's timers stay the same.
func (g *Goroutine) leaveStandIn(list *[]*Goroutine, limit time.Duration) {
	standIn := Start(func() {})
	remove(&Active.runnable, standIn)
	standIn.lateInputs = g.lateInputs
	standIn.enterRest(list, limit)
}

func firstSenderFrames(realChannel any) []string {
	senders := stateOf(realChannel).senders
	if len(senders) == 0 {
		return nil
	}
	return senders[0].waitingAt
}

// resumeSkipped runs the goroutines whose delays were skipped. Nothing is held meanwhile, and the
// random numbers that they draw are put back.
func (m *Machine) resumeSkipped() {
	watch := m.delayWatch
	if watch == nil || len(watch.skipped) == 0 {
		return
	}
	for _, g := range watch.skipped {
		g.Wake()
	}
	watch.skipped = nil
	position := watch.Draws.Position
	allowDelays := m.forbidDelays()
	m.runAll()
	allowDelays()
	watch.Draws.Position = position
}

// forbidDelays keeps further goroutines from being held, until its result is called.
func (m *Machine) forbidDelays() (allow func()) {
	lateness := m.Lateness
	wasForbidden := m.forbidsStalls
	m.Lateness = 0
	m.forbidsStalls = true
	return func() {
		m.Lateness = lateness
		m.forbidsStalls = wasForbidden
	}
}
