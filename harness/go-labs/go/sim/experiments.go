package sim

// This file lets go-test find the delays that a failure needs, and name their lines.

import (
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

var testerFiles []string

// AddTesterFile keeps a file's lines out of the descriptions of delays.
func AddTesterFile(name string) {
	testerFiles = append(testerFiles, "("+name+":")
}

// BeginExperiment must be called before Run.
func (m *Machine) BeginExperiment(experiment Experiment) {
	p := m.pace
	p.reseedAt = experiment.ReseedAt
	p.newSeed = experiment.NewSeed
	p.durationsByChance = map[Chance]time.Duration{}
	for _, delay := range experiment.Delays {
		p.durationsByChance[delay.Chance] = delay.Duration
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
	origin := withoutTester(g.startedAt)
	switch frames := withoutTester(currentFrames()); {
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

func withoutTester(frames []string) []string {
	return slices.DeleteFunc(slices.Clone(frames), func(frame string) bool {
		return slices.ContainsFunc(testerFiles, func(file string) bool {
			return strings.Contains(frame, file)
		})
	})
}
