package server

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"flotilla/sim"
)

// warningsFlag names a file that collects the warnings of all runs, for the report.
const warningsFlag = "-warnings="

var isCollected = map[string]bool{}

// Warnf takes the place of fmt.Printf in labgob. It adds the solution's line.
func Warnf(format string, values ...any) (int, error) {
	warning := strings.TrimSpace(fmt.Sprintf(format, values...))
	if places := withoutLabgob(sim.Frames()); len(places) > 0 {
		warning += ", in " + places[0]
	}
	collect(warning)
	return fmt.Fprintln(os.Stderr, warning)
}

// withoutLabgob leaves the places that the student has written.
func withoutLabgob(places []string) []string {
	return slices.DeleteFunc(slices.Clone(places), func(place string) bool {
		return strings.Contains(place, "labgob/")
	})
}

func collect(warning string) {
	name, isWanted := strings.CutPrefix(os.Args[len(os.Args)-1], warningsFlag)
	if !isWanted || isCollected[warning] {
		return
	}
	isCollected[warning] = true
	// If the file cannot be written, the warning is still in the trace.
	if file, err := os.OpenFile(name, os.O_WRONLY|os.O_APPEND, 0); err == nil {
		fmt.Fprintln(file, warning)
		file.Close()
	}
}
