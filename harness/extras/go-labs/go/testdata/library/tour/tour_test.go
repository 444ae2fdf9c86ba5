package tour

import "testing"

func TestTour(t *testing.T) {
	Run()
}
