// Package rand draws from the active machine's generator.
package rand

import (
	cryptorand "crypto/rand"
	"errors"
	"io"
	"math/big"
	"math/rand"

	"flotilla/sim"
	simrand "flotilla/std/math/rand"
)

type machineReader struct{}

func (machineReader) Read(into []byte) (int, error) {
	return rand.New(simrand.MachineSource{}).Read(into)
}

var Reader io.Reader = machineReader{}

func Read(into []byte) (int, error) {
	return io.ReadFull(Reader, into)
}

// Int uses another reader than the default one only in a varied run. Stored runs have ignored it.
func Int(from io.Reader, limit *big.Int) (*big.Int, error) {
	if sim.IsVaried() || limit.Sign() <= 0 {
		return cryptorand.Int(from, limit)
	}
	return new(big.Int).Rand(rand.New(simrand.MachineSource{}), limit), nil
}

// Prime cannot call the standard function, which takes care that its results do not repeat.
func Prime(from io.Reader, bitCount int) (*big.Int, error) {
	if bitCount < 2 {
		return nil, errors.New("crypto/rand: prime size must be at least 2-bit")
	}
	const testRounds = 20
	limit := new(big.Int).Lsh(big.NewInt(1), uint(bitCount))
	for {
		candidate, err := cryptorand.Int(from, limit)
		if err != nil {
			return nil, err
		}
		// Go sets the two highest bits, so that a product of two primes has twice the length.
		for _, bit := range []int{0, bitCount - 2, bitCount - 1} {
			candidate.SetBit(candidate, bit, 1)
		}
		if candidate.ProbablyPrime(testRounds) {
			return candidate, nil
		}
	}
}

func Text() string {
	const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"
	const length = 26
	text := make([]byte, length)
	for position := range text {
		text[position] = alphabet[sim.Entropy().IntN(len(alphabet))]
	}
	return string(text)
}
