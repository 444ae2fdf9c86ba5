package sim

// This file decides which goroutines go-test holds back. Rare bugs live in code that seldom runs,
// so a goroutine is more likely to be held after it has reached such a place.
//
// The decisions have a generator of their own. So an experiment can replace them by a list, and its
// run is the same up to the first delay that the list leaves out.

import (
	"math/rand/v2"
	"time"
)

const (
	// After so many steps without a wait, a goroutine is held back only at rare places.
	lateStepsMax = busySteps / 10
	// holderDelayMax is short, because the holder of a mutex stops its whole server.
	holderDelayMax = 4 * time.Millisecond
	// A goroutine that has waited more often no longer does a short job.
	shortJobWaitsMax = 3
	// A chain of delays ends with a wait, or when the goroutine has gone on so many times.
	chainGapMax = 20
)

// A Chance is a moment at which a goroutine could be held: the nth one after a place.
type Chance struct {
	Place  int `json:"place"`
	Number int `json:"number"`
}

// A Delay holds one goroutine back.
type Delay struct {
	Chance
	At       time.Duration `json:"atNs"`
	Duration time.Duration `json:"durationNs"`
	// Moment says how the delay relates to the first of the frames: "at", "after" or "start".
	Moment string `json:"moment,omitempty"`
	// Frames are the student's, the innermost first. A delay within the tester has none.
	Frames []string `json:"frames,omitempty"`
	// StopsAll is set by an experiment. The same time is then lost, but no goroutine gets ahead.
	StopsAll bool `json:"stopsAll,omitempty"`
}

// An Experiment repeats a run with only some of its delays.
type Experiment struct {
	Delays []Delay `json:"delays"`
	// ReseedAt is the time from which all random choices are new. It is 0 if they stay.
	ReseedAt time.Duration `json:"reseedAtNs"`
	NewSeed  uint64        `json:"newSeed"`
	// Patience is how much longer a test waits once it has missed a deadline.
	Patience time.Duration `json:"patienceNs"`
}

// A place is a statement of the student's code. Place 0 stands for all other code.
type place struct {
	name       string
	visits     int
	chances    int
	isSelected bool
}

// A trail is what a goroutine has passed.
type trail struct {
	lastPlace int
	// isJustAfterPlace is true until the goroutine next waits.
	isJustAfterPlace bool
	// rarestVisit is the lowest visit number of the selected places since the goroutine last
	// could have been held. It is 0 if there was none.
	rarestVisit int
	// heldFor sums a chain of delays, which must not grow long. chainGap counts the chances since.
	heldFor  time.Duration
	chainGap int
	// isJob is true if the student's code started the goroutine, and it has no lasting loop.
	// An RPC handler is started by the tester.
	isJob bool
	// startsLoop is about the goroutine that this one starts next.
	startsLoop bool
}

type delayer struct {
	random *rand.Rand
	places []place
	// delaysByChance is nil unless the run is an experiment.
	delaysByChance map[Chance]Delay
	reseedAt       time.Duration
	newSeed        uint64
	isDescribing   bool
	described      []Delay
	patience       time.Duration
	// missedCases has the cases that each goroutine's last select did not take, if there is patience.
	missedCases map[*Goroutine][]*selectCase
}

func newDelayer(seed uint64) delayer {
	return delayer{random: rand.New(rand.NewPCG(seed, 1)), places: make([]place, 1)}
}

// Reach comes before each statement of the student's code that acts on shared state.
func Reach(number int, name string) {
	m := Active
	g := m.running
	if m.pace == nil || g.printDepth > 0 {
		return
	}
	d := &m.pace.delayer
	if number >= len(d.places) {
		d.places = append(d.places, make([]place, number+1-len(d.places))...)
	}
	reached := &d.places[number]
	if reached.visits == 0 {
		reached.name = name
		reached.isSelected = d.random.Float64() < m.pace.focus.share
	}
	reached.visits++
	g.lastPlace = number
	g.isJustAfterPlace = true
	if reached.isSelected && (g.rarestVisit == 0 || reached.visits < g.rarestVisit) {
		g.rarestVisit = reached.visits
	}
}

// StartsLoop comes before a go statement whose goroutine has a lasting loop.
func StartsLoop() {
	Self().startsLoop = true
}

// handTrailTo lets a new goroutine be late for the rare place that started it.
func (m *Machine) handTrailTo(child *Goroutine) {
	parent := m.running
	isJob := parent.isJustAfterPlace && !parent.startsLoop
	parent.startsLoop = false
	child.trail = parent.trail
	child.isJob = isJob
}

// chooseDelay reports false if the running goroutine goes on at once.
func (m *Machine) chooseDelay() (duration time.Duration, isHeld bool) {
	g := m.running
	p := m.pace
	if g.IsPunctual {
		return 0, false
	}
	if !IsVaried() {
		return m.chooseFormerDelay()
	}
	p.places[g.lastPlace].chances++
	chance := Chance{g.lastPlace, p.places[g.lastPlace].chances}
	if delay := p.delaysByChance[chance]; delay.StopsAll {
		m.Now += delay.Duration
	} else if p.delaysByChance != nil {
		duration = delay.Duration
	} else if limit := p.drawLimit(g); limit > 0 {
		duration = 1 + time.Duration(p.random.Int64N(int64(limit)))
	}
	if duration > 0 && p.isDescribing {
		p.described = append(p.described, m.describe(chance, duration))
	}
	g.extendChain(duration)
	return duration, duration > 0
}

func (t *trail) extendChain(duration time.Duration) {
	t.heldFor += duration
	t.chainGap++
	if duration > 0 {
		t.chainGap = 0
	} else if t.chainGap == chainGapMax {
		t.heldFor = 0
	}
}

// isPolling is true for a goroutine that has done much since its last wait.
func (g *Goroutine) isPolling() bool {
	return g.isBusy || g.steps >= lateStepsMax
}

// chooseFormerDelay keeps the seeds of kit 0.4, which treat all places alike.
func (m *Machine) chooseFormerDelay() (duration time.Duration, isHeld bool) {
	if g := m.running; g.lockCount > 0 || g.isPolling() || m.Random.Float64() >= m.pace.Lateness {
		return 0, false
	}
	return m.randomTime(m.pace.LateMax), true
}

// drawLimit returns the longest time for which the goroutine is held now, or 0.
func (p *pace) drawLimit(g *Goroutine) time.Duration {
	if g.lockCount > 0 {
		if p.delaysHolders && (p.drawRarePlace(g) || p.drawAnyPlace(g)) {
			return holderDelayMax
		}
		return 0
	}
	isAtRarePlace := p.drawRarePlace(g)
	g.rarestVisit = 0
	isShortJob := g.isJob && g.waitCount <= shortJobWaitsMax
	switch {
	case isAtRarePlace && p.focus.hasLongDelays && isShortJob:
		return longDelayMax
	case isAtRarePlace:
		return briefDelayMax
	case p.drawAnyPlace(g):
		return p.LateMax
	}
	return 0
}

func (p *pace) drawAnyPlace(g *Goroutine) bool {
	return !g.isPolling() && p.random.Float64() < p.Lateness
}

func (p *pace) drawRarePlace(g *Goroutine) bool {
	if g.rarestVisit == 0 || g.heldFor >= briefDelayMax {
		return false
	}
	return p.random.Float64() < min(p.focus.chanceMax, p.focus.eagerness/float64(g.rarestVisit))
}
