// Package rand draws from the active machine's generator.
package rand

import (
	"io"
	"math/big"
	"math/rand"

	seeded "flotilla/std/math/rand"
)

type reader struct{}

func (reader) Read(into []byte) (int, error) { return seeded.Read(into) }

var Reader io.Reader = reader{}

var Read = seeded.Read

func Int(_ io.Reader, limit *big.Int) (*big.Int, error) {
	generator := rand.New(rand.NewSource(seeded.Int63()))
	return new(big.Int).Rand(generator, limit), nil
}
