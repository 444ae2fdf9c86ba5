package sim

import "math/rand/v2"

// A Tape keeps the numbers of a random source, so that they can be drawn again from any position.
// An experiment uses it to give each input the numbers that the input had in the failing run.
type Tape struct {
	// Position is the index of the next number.
	Position int

	source  rand.Source
	numbers []uint64
}

// Uint64 makes a Tape a rand.Source.
func (t *Tape) Uint64() uint64 {
	for len(t.numbers) <= t.Position {
		t.numbers = append(t.numbers, t.source.Uint64())
	}
	t.Position++
	return t.numbers[t.Position-1]
}
