package sim

import (
	"math"
	"math/rand/v2"
)

var startupEntropy *rand.Rand

// Entropy is the generator behind the solution's own random numbers.
// In a varied run, the numbers that package variables draw depend on the seed too.
func Entropy() *rand.Rand {
	if !IsStartingUp() || !IsVaried() {
		return Active.Random
	}
	if startupEntropy == nil {
		seed := Trait("numbers in package variables", math.MaxInt32)
		startupEntropy = rand.New(rand.NewPCG(uint64(seed), 0))
	}
	return startupEntropy
}
