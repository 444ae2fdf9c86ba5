// Package tester takes the place of the labs' tester. Annotations go into the trace.
package tester

import "log"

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
