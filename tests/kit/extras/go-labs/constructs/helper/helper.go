// Package helper belongs to the solution, so it is rewritten too.
package helper

import "time"

var Boots int

func After[T any](delay time.Duration, value T) <-chan T {
	result := make(chan T)
	go func() {
		time.Sleep(delay)
		result <- value
		close(result)
	}()
	return result
}
