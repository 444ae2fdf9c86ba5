package sim

// This file keeps what the rewriter has found out about the tests and the tester.

import (
	"slices"
	"strings"
)

var testerFiles, deadlinePlaces, timerCasePlaces []string

// AddTesterFile tells a file that came with the labs from the student's code.
func AddTesterFile(name string) {
	testerFiles = append(testerFiles, "("+name+":")
}

// AddDeadline names a line, such as "raft/test.go:61", at which a test gives up waiting.
func AddDeadline(place string, isInSelect bool) {
	deadlinePlaces = append(deadlinePlaces, "("+place+")")
	if isInSelect {
		timerCasePlaces = append(timerCasePlaces, "("+place+")")
	}
}

// IsOwnFrame reports whether a frame is in the student's code.
func IsOwnFrame(frame string) bool {
	return !containsAny(frame, testerFiles)
}

// WithoutTester returns the frames of the student's code.
func WithoutTester(frames []string) []string {
	return slices.DeleteFunc(slices.Clone(frames), func(frame string) bool {
		return !IsOwnFrame(frame)
	})
}

// IsDeadline reports whether a frame is at a line that AddDeadline has named.
func IsDeadline(frame string) bool {
	return containsAny(frame, deadlinePlaces)
}

// IsInTimerCase reports whether a frame is at the deadline of a select.
func IsInTimerCase(frame string) bool {
	return containsAny(frame, timerCasePlaces)
}

func containsAny(frame string, pieces []string) bool {
	return slices.ContainsFunc(pieces, func(piece string) bool {
		return strings.Contains(frame, piece)
	})
}
