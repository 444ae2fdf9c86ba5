package sync

import "flotilla/sim"

type Once struct {
	hasBegun bool
	running  sim.Counter
}

func (o *Once) Do(action func()) {
	if !o.hasBegun {
		sim.Interleave()
	}
	if o.hasBegun {
		o.running.WaitFor("a sync.Once")
		return
	}
	o.hasBegun = true
	o.running.Add(1)
	defer o.running.Done()
	action()
}

// OnceFunc repeats the action's panic at each call.
func OnceFunc(action func()) func() {
	var once Once
	var hasReturned bool
	var cause any
	watchedAction := func() {
		defer func() {
			// The first panic is raised from here, so that its stack has the action.
			if cause = recover(); cause != nil {
				panic(cause)
			}
		}()
		action()
		hasReturned = true
	}
	return func() {
		once.Do(watchedAction)
		if !hasReturned {
			panic(cause)
		}
	}
}

func OnceValue[T any](compute func() T) func() T {
	var value T
	computeOnce := OnceFunc(func() { value = compute() })
	return func() T {
		computeOnce()
		return value
	}
}

func OnceValues[A, B any](compute func() (A, B)) func() (A, B) {
	var first A
	var second B
	computeOnce := OnceFunc(func() { first, second = compute() })
	return func() (A, B) {
		computeOnce()
		return first, second
	}
}
