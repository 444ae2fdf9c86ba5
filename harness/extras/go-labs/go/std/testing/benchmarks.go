package testing

import (
	"testing"
)

// Benchmarks and fuzz targets have to compile, but they never run.
type (
	B  = testing.B
	F  = testing.F
	PB = testing.PB
)

// TB has the methods that tests share with benchmarks in every supported version of Go.
type TB interface {
	Cleanup(func())
	Error(...any)
	Errorf(string, ...any)
	Fail()
	FailNow()
	Failed() bool
	Fatal(...any)
	Fatalf(string, ...any)
	Helper()
	Log(...any)
	Logf(string, ...any)
	Name() string
	Setenv(name, value string)
	Skip(...any)
	SkipNow()
	Skipf(string, ...any)
	Skipped() bool
	TempDir() string
}
