// Package rand draws from the active machine's generator.
package rand

import (
	"math/rand"

	"flotilla/sim"
)

type machineSource struct{}

func (machineSource) Int63() int64 { return sim.Active.Random.Int64() }
func (machineSource) Seed(int64)   {}

var shared = rand.New(machineSource{})

var (
	ExpFloat64  = shared.ExpFloat64
	Float32     = shared.Float32
	Float64     = shared.Float64
	Int         = shared.Int
	Int31       = shared.Int31
	Int31n      = shared.Int31n
	Int63       = shared.Int63
	Int63n      = shared.Int63n
	Intn        = shared.Intn
	NormFloat64 = shared.NormFloat64
	Perm        = shared.Perm
	Seed        = shared.Seed
	Shuffle     = shared.Shuffle
	Uint32      = shared.Uint32
	Uint64      = shared.Uint64
)

func Read(into []byte) (int, error) {
	return rand.New(machineSource{}).Read(into)
}

// New ignores the source of a package variable, because all servers would share its state.
func New(source rand.Source) *rand.Rand {
	if sim.IsStartingUp() {
		return shared
	}
	return rand.New(source)
}
