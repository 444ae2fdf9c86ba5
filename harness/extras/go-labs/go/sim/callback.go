package sim

// Callback wraps a function of the solution that the library will run in a new goroutine.
// That goroutine may then be late, as if a go statement at the current place had started it.
func Callback(body func()) func() {
	var future Goroutine
	Active.handTrailTo(&future)
	inherited := future.trail
	return func() {
		Self().trail = inherited
		Interleave()
		body()
	}
}
