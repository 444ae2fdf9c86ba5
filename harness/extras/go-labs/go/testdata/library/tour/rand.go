package tour

import (
	secure "crypto/rand"
	"fmt"
	"math"
	"math/big"
	"math/rand"
	second "math/rand/v2"
	"strings"
)

func init() {
	add("random numbers", randomNumbers)
}

func randomNumbers() {
	fmt.Println(rand.New(rand.NewSource(7)).Intn(1000), second.New(second.NewPCG(1, 2)).IntN(1000))
	fmt.Println(second.N(uint64(math.MaxUint64)) > 0, second.N(uintptr(1)))
	fmt.Println(panicOf(func() { second.N(0) }))
	prime, err := secure.Prime(secure.Reader, 20)
	fmt.Println(prime.BitLen(), prime.ProbablyPrime(1), err)
	fmt.Println(secure.Prime(strings.NewReader(""), 1))
	fmt.Println(secure.Int(secure.Reader, big.NewInt(1)))
	fmt.Println(panicOf(func() { secure.Int(secure.Reader, new(big.Int)) }))
	fmt.Println(secure.Read(make([]byte, 5)))
}
