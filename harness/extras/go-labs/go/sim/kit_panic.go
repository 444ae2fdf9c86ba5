package sim

// This file tells a panic of the kit's own code from one that the solution has caused.

import (
	"fmt"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"
)

// panicFramesMax is enough for a panic, and for the deferred calls that run on top of it.
const panicFramesMax = 256

// solutionsAgents are the functions of the kit that panic only on the solution's behalf.
var solutionsAgents = []string{"flotilla/sim.Panic", "flotilla/sim.callBody", "flotilla/sim.callValue"}

// Panic is for a mistake of the solution at which Go or the labs' packages panic too.
// Outside the stand-ins under std/ and given/, a plain panic counts as a bug of the kit.
func Panic(cause any) {
	panic(cause)
}

// callBody runs a function that the solution has chosen. It may be nil, or one of Go's own, so
// a panic in it need not have a frame of the solution.
func callBody(body func()) {
	body()
}

// callValue is the same as callBody, for the function of a go statement.
func callValue(call func([]reflect.Value) []reflect.Value, arguments []reflect.Value) {
	call(arguments)
}

// KitFailure describes a panic that has been recovered outside the simulated goroutines.
// No code of the solution runs there. It must be called by the deferred function.
func KitFailure(cause any) *Failure {
	place, _ := findKitPanic()
	return newKitFailure(fmt.Sprint("panicked: ", cause), place)
}

func newKitFailure(text, place string) *Failure {
	subject := "the kit's Go code"
	if place != "" {
		subject += " at " + place
	}
	return &Failure{Text: subject + " " + text, Stack: []string{}, IsKitBug: true}
}

// findKitPanic looks at all panics that are under way, because a deferred call of the solution
// may fail or panic in turn. The place has the form "sim/lock.go:12".
func findKitPanic() (place string, isFound bool) {
	callers := make([]uintptr, panicFramesMax)
	frames := runtime.CallersFrames(callers[:runtime.Callers(1, callers)])
	// origin holds the functions of Go itself through which the current panic has come.
	var origin []string
	for hasMore := true; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		switch {
		case frame.Function == "runtime.gopanic":
			origin = []string{frame.Function}
		case origin == nil:
		case isOfGo(frame):
			origin = append(origin, frame.Function)
		case isKitBug(frame, origin):
			folder, file := path.Split(frame.File)
			return fmt.Sprintf("%s/%s:%d", path.Base(folder), file, frame.Line), true
		default:
			origin = nil
		}
	}
	return "", false
}

// isOfGo reports whether a frame belongs to the standard library.
func isOfGo(frame runtime.Frame) bool {
	return !isOfSolution(frame) && !isBelow(frame, "flotilla/")
}

// isOfSolution includes the modules that it uses, whose files have a version in their path.
// The kit's tests play the solution.
func isOfSolution(frame runtime.Frame) bool {
	if strings.HasPrefix(frame.File, "flotilla/") {
		return strings.HasSuffix(frame.File, "_test.go")
	}
	return isBelow(frame, "solution") || strings.Contains(frame.File, "@v") || strings.HasSuffix(frame.File, "_test.go")
}

// isBelow needs both names. Go's wrappers have no file, and an inlined closure is named after
// its caller's package.
func isBelow(frame runtime.Frame, prefix string) bool {
	return strings.HasPrefix(frame.File, prefix) || strings.HasPrefix(frame.Function, prefix)
}

// isKitBug is asked about the innermost frame of a panic that does not belong to Go itself.
func isKitBug(frame runtime.Frame, origin []string) bool {
	if isOfSolution(frame) || slices.Contains(solutionsAgents, frame.Function) {
		return false
	}
	if !isBelow(frame, "flotilla/std/") && !isBelow(frame, "flotilla/given/") {
		return true
	}
	// A stand-in panics where the original does: on purpose, in the original that it calls, or at
	// a nil pointer that it was given. Any other error of the runtime is its own.
	isOnPurpose := len(origin) == 1
	isInOriginal := slices.ContainsFunc(origin, func(function string) bool {
		return !strings.HasPrefix(function, "runtime.") && !strings.HasPrefix(function, "internal/runtime/")
	})
	isNilPointer := slices.Contains(origin, "runtime.sigpanic") || slices.Contains(origin, "runtime.panicwrap")
	return !isOnPurpose && !isInOriginal && !isNilPointer
}
