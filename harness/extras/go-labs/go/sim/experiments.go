package sim

// This file lets go-test find the delays that a failure needs, and name their lines.

import (
	"math/rand/v2"
	"time"
)

// BeginExperiment must be called before Run.
func (m *Machine) BeginExperiment(experiment Experiment) {
	p := m.pace
	p.reseedAt = experiment.ReseedAt
	p.newSeed = experiment.NewSeed
	p.patience = experiment.Patience
	p.missedCases = map[*Goroutine][]*selectCase{}
	p.delaysByChance = map[Chance]Delay{}
	for _, delay := range experiment.Delays {
		p.delaysByChance[delay.Chance] = delay
	}
}

func (m *Machine) reseedIfDue() {
	if p := m.pace; p.reseedAt > 0 && m.Now >= p.reseedAt {
		p.reseedAt = 0
		*m.Random = *rand.New(rand.NewPCG(p.seed, 1+p.newSeed))
	}
}

// DescribeDelays must be called before Run. It makes the run slower, and changes nothing in it.
func (m *Machine) DescribeDelays() {
	m.pace.isDescribing = true
}

// DescribedDelays returns the delays so far, in the order in which they began.
func (m *Machine) DescribedDelays() []Delay {
	return m.pace.described
}

func (m *Machine) describe(chance Chance, duration time.Duration) Delay {
	g := m.running
	delay := Delay{Chance: chance, At: m.Now, Duration: duration}
	origin := WithoutTester(g.startedAt)
	switch frames := WithoutTester(currentFrames()); {
	case len(frames) > 0:
		delay.Moment, delay.Frames = "at", frames
	case len(currentFrames()) == 0 && len(origin) > 0:
		delay.Moment, delay.Frames = "start", origin
	case g.isJustAfterPlace:
		// An RPC handler has returned, for example, and its reply is held in labrpc.
		delay.Moment, delay.Frames = "after", []string{m.pace.places[chance.Place].name}
	}
	return delay
}
