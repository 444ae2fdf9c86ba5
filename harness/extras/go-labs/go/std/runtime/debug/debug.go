// Package debug prints stacks without addresses, which would differ between runs.
package debug

import (
	"os"
	"strings"

	"flotilla/sim"
)

func Stack() []byte {
	// Some loggers parse the first line.
	const heading = "goroutine 1 [running]:\n"
	return []byte(heading + strings.Join(sim.Frames(), "\n") + "\n")
}

func PrintStack() {
	os.Stderr.Write(Stack())
}
