package sim

// This file lets go-test vary what Go leaves open. go-labs does not vary it, and neither does a
// seed of kit 0.4, because their stored runs must stay the same.

import (
	"hash/fnv"
	"math/rand/v2"
	"time"
)

var variety struct {
	isOn bool
	seed uint64
	// date is the time from the epoch to the start of the program.
	date time.Duration
}

// Vary must be called before the solution's packages are initialized.
func Vary(seed uint64) {
	variety.isOn = true
	variety.seed = seed
	// Solutions seed their generators with the date.
	const secondsPerYear = 365 * 24 * 60 * 60
	variety.date = time.Duration(Trait("the date", secondsPerYear)) * time.Second
	startup.offset = variety.date
}

// IsVaried reports whether Vary was called.
func IsVaried() bool {
	return variety.isOn
}

// Trait returns a number below count, which depends only on the name and the run's seed.
// It decides what stays the same for a whole run, such as the number of cores.
// It is 0 if nothing is varied, and for seed 1, which shows the most usual run.
func Trait(name string, count int) int {
	if !variety.isOn || variety.seed == 1 {
		return 0
	}
	digest := fnv.New64a()
	digest.Write([]byte(name))
	return rand.New(rand.NewPCG(variety.seed, digest.Sum64())).IntN(count)
}

// Interleave comes before an operation on shared state that never blocks, such as Signal or close.
// Other goroutines may get ahead there. Only a goroutine may call it, and never an alarm.
func Interleave() {
	if variety.isOn && Active.pace != nil {
		Yield()
	}
}

// Interleaved wraps a function that reads the clock.
func Interleaved[F any](function F) F {
	Interleave()
	return function
}
