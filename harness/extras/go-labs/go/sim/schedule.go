package sim

// This file says what kind of machine a seed of go-test runs on.

import "time"

const (
	// briefDelayMax is the longest delay on a machine that is merely busy.
	briefDelayMax = 25 * time.Millisecond
	// longDelayMax outlasts a heartbeat interval, and often an election.
	longDelayMax = 300 * time.Millisecond
	// calmSeedInterval makes seeds 1, 17, 33 and so on calm.
	calmSeedInterval = 16
)

// A Schedule says how late goroutines are. The zero value is calm, like an idle computer.
type Schedule struct {
	// Lateness is the probability that a goroutine is held back at any switch.
	Lateness float64
	LateMax  time.Duration
	// SlowsUnderLoad makes new goroutines start later while there is much work.
	SlowsUnderLoad bool
	// IsShuffled runs goroutines in any order, as several cores may.
	IsShuffled bool

	focus         focus
	delaysHolders bool
}

// A focus says how a seed delays the places that are seldom reached. The zero value delays none.
type focus struct {
	// share is the part of all places that the seed delays.
	share float64
	// A place's nth visit is delayed with a chance of min(chanceMax, eagerness / n).
	chanceMax float64
	eagerness float64
	// hasLongDelays lets a goroutine that does one short job be later than briefDelayMax.
	hasLongDelays bool
}

var machines = []Schedule{
	{SlowsUnderLoad: true, Lateness: 0.002, LateMax: briefDelayMax},
	{SlowsUnderLoad: true},
	{SlowsUnderLoad: true, IsShuffled: true, Lateness: 0.05, LateMax: 300 * time.Microsecond},
	{SlowsUnderLoad: true, IsShuffled: true, Lateness: 0.01, LateMax: 4 * time.Millisecond},
}

// Delays can hide each other's effects, so most seeds choose a few places and delay them often.
// The length of this list has no common factor with that of machines.
var focuses = []focus{
	{share: 1, chanceMax: 0.3, eagerness: 5},
	{share: 0.3, chanceMax: 0.6, eagerness: 10},
	{share: 1, chanceMax: 0.5, eagerness: 2},
	{share: 0.1, chanceMax: 0.7, eagerness: 40},
	{share: 0.2, chanceMax: 0.3, eagerness: 3, hasLongDelays: true},
}

// ScheduleForSeed lets consecutive seeds take turns with the machines and the focuses.
func ScheduleForSeed(seed uint64) Schedule {
	schedule := machines[seed%uint64(len(machines))]
	if IsVaried() && seed%calmSeedInterval != 1 {
		schedule.focus = focuses[seed%uint64(len(focuses))]
		schedule.delaysHolders = Trait("holders of a mutex are late", 2) == 1
	}
	return schedule
}
