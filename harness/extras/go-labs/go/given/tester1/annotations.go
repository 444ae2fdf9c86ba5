// Package tester takes the place of the labs' tester. Annotations go into the trace.
package tester

import "log"

// A trace has no colours.
const (
	COLOR_INFO    = "info"
	COLOR_NEUTRAL = "neutral"
	COLOR_SUCCESS = "success"
	COLOR_FAILURE = "failure"
	COLOR_FAULT   = "fault"
	COLOR_USER    = "user"
)

const (
	TAG_CHECKER   = "checker"
	TAG_PARTITION = "partition"
	TAG_INFO      = "info"
)

func Annotate(tag, summary, details string) { log.Println(tag, summary, details) }

func AnnotateInfo(summary, details string)                    { Annotate("", summary, details) }
func AnnotateInfoInterval(_ int64, summary, details string)   { Annotate("", summary, details) }
func AnnotatePointColor(tag, summary, details, _ string)      { Annotate(tag, summary, details) }
func AnnotateContinuous(tag, summary, details string)         { Annotate(tag, summary, details) }
func AnnotateContinuousColor(tag, summary, details, _ string) { Annotate(tag, summary, details) }
func AnnotateContinuousEnd(string)                            {}
func GetAnnotateTimestamp() int64                             { return 0 }

func AnnotateInterval(tag string, _ int64, summary, details string) {
	Annotate(tag, summary, details)
}

func AnnotateIntervalColor(tag string, _ int64, summary, details, _ string) {
	Annotate(tag, summary, details)
}

// The tester of 2026 adds these.

func AnnotatePoint(tag, summary, details string)                 { Annotate(tag, summary, details) }
func GetAnnotatorTimestamp() int64                               { return 0 }
func PostAnnotatorInfoInterval(_ int64, summary, details string) { AnnotateInfo(summary, details) }

// These are meant for the labs' tests, but a solution can call them too.

func AnnotateCheckerBegin(details string)                      { AnnotateInfo("", details) }
func AnnotateCheckerEnd(summary, details, _ string)            { AnnotateInfo(summary, details) }
func AnnotateCheckerSuccess(summary, details string)           { AnnotateInfo(summary, details) }
func AnnotateCheckerNeutral(summary, details string)           { AnnotateInfo(summary, details) }
func AnnotateCheckerFailure(summary, details string)           { AnnotateInfo(summary, details) }
func AnnotateCheckerFailureBeforeExit(summary, details string) { AnnotateInfo(summary, details) }

// The trace already shows the test and its faults.

func AnnotateTest(string, int)         {}
func AnnotateConnection([]bool)        {}
func AnnotateTwoPartitions(_, _ []int) {}
func AnnotateClearFailure()            {}
func AnnotateShutdown([]int)           {}
func AnnotateShutdownAll()             {}
func AnnotateRestart([]int)            {}
func AnnotateRestartAll()              {}
