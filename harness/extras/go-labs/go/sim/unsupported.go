package sim

import "reflect"

// Unsupported returns a function of the same type that stops the run when it is called.
func Unsupported[F any](name string, function F) F {
	stop := func([]reflect.Value) []reflect.Value {
		FailUnsupported(name)
		return nil
	}
	return reflect.MakeFunc(reflect.TypeOf(function), stop).Interface().(F)
}

// FailUnsupported does not return.
func FailUnsupported(name string) {
	Fail("called " + name + ", which is not supported in a simulation")
}
