// Package rand draws from the active machine's generator.
package rand

import (
	"math/rand/v2"

	"flotilla/sim"
)

type machineSource struct{}

func (machineSource) Uint64() uint64 { return sim.Entropy().Uint64() }

var shared = rand.New(machineSource{})

var (
	ExpFloat64  = shared.ExpFloat64
	Float32     = shared.Float32
	Float64     = shared.Float64
	Int         = shared.Int
	Int32       = shared.Int32
	Int32N      = shared.Int32N
	Int64       = shared.Int64
	Int64N      = shared.Int64N
	IntN        = shared.IntN
	NormFloat64 = shared.NormFloat64
	Perm        = shared.Perm
	Shuffle     = shared.Shuffle
	Uint32      = shared.Uint32
	Uint32N     = shared.Uint32N
	Uint64      = shared.Uint64
	Uint64N     = shared.Uint64N
	UintN       = shared.UintN
)

type integer interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 |
		~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr
}

func Uint() uint {
	return uint(shared.Uint64())
}

func N[T integer](limit T) T {
	if limit <= 0 {
		panic("invalid argument to N")
	}
	return T(shared.Uint64N(uint64(limit)))
}

// New ignores the source of a package variable in go-labs, because all servers would share it.
func New(source rand.Source) *rand.Rand {
	if sim.IsStartingUp() && !sim.IsVaried() {
		return shared
	}
	return rand.New(source)
}
