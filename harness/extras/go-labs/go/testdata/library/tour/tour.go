// Package tour uses the standard library, and prints only what is the same in every real run.
package tour

import (
	"fmt"
	"slices"
	"strings"
)

type stop struct {
	name  string
	visit func()
}

var stops []stop

func add(name string, visit func()) {
	stops = append(stops, stop{name, visit})
}

// Run visits all stops.
func Run() {
	slices.SortFunc(stops, func(a, b stop) int { return strings.Compare(a.name, b.name) })
	for _, s := range stops {
		fmt.Println("#", s.name)
		s.visit()
	}
	fmt.Println("# end")
}

func panicOf(action func()) (cause any) {
	defer func() { cause = recover() }()
	action()
	return nil
}
