// Package rand draws from the active machine's generator, until go-test obeys a call of Seed.
package rand

import (
	"math/rand"

	"flotilla/sim"
	"flotilla/std/settings"
)

// MachineSource ignores Seed.
type MachineSource struct{}

func (MachineSource) Int63() int64 { return sim.Entropy().Int64() }
func (MachineSource) Seed(int64)   {}

var (
	shared = rand.New(MachineSource{})
	// seededByProcess holds the generators whose numbers follow from a known seed.
	seededByProcess = map[*sim.Process]*rand.Rand{}
)

// startsUnseeded is true in half the runs of an old module, which then act like a Go before 1.20.
func startsUnseeded() bool {
	return settings.MayBeUnseeded && sim.Trait("unseeded math/rand", 2) == 1
}

func generator() *rand.Rand {
	if seededByProcess[sim.CurrentProcess] == nil && startsUnseeded() {
		seededByProcess[sim.CurrentProcess] = rand.New(rand.NewSource(1))
	}
	if seeded := seededByProcess[sim.CurrentProcess]; seeded != nil {
		return seeded
	}
	return shared
}

func Seed(seed int64) {
	if settings.ObeysSeed && sim.IsVaried() {
		seededByProcess[sim.CurrentProcess] = rand.New(rand.NewSource(seed))
		// Another goroutine may draw, or seed again, before this one draws.
		sim.Interleave()
	}
}

func ExpFloat64() float64                    { return generator().ExpFloat64() }
func Float32() float32                       { return generator().Float32() }
func Float64() float64                       { return generator().Float64() }
func Int() int                               { return generator().Int() }
func Int31() int32                           { return generator().Int31() }
func Int31n(limit int32) int32               { return generator().Int31n(limit) }
func Int63() int64                           { return generator().Int63() }
func Int63n(limit int64) int64               { return generator().Int63n(limit) }
func Intn(limit int) int                     { return generator().Intn(limit) }
func NormFloat64() float64                   { return generator().NormFloat64() }
func Perm(count int) []int                   { return generator().Perm(count) }
func Shuffle(count int, swap func(a, b int)) { generator().Shuffle(count, swap) }
func Uint32() uint32                         { return generator().Uint32() }
func Uint64() uint64                         { return generator().Uint64() }

func Read(into []byte) (int, error) {
	if current := generator(); current != shared {
		return current.Read(into)
	}
	// A generator keeps unused bytes, which must not pass from one machine to another.
	return rand.New(MachineSource{}).Read(into)
}

// New ignores the source of a package variable in go-labs, because all servers would share it.
func New(source rand.Source) *rand.Rand {
	if sim.IsStartingUp() && !sim.IsVaried() {
		return shared
	}
	return rand.New(source)
}
