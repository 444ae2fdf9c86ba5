package sim

import (
	"testing"
	"time"
)

func TestWorkThatACoreCouldDoIsNoHang(t *testing.T) {
	m := NewPacedMachine(1, Schedule{})
	m.pace.work = 4_000_000_000
	for elapsed, isTooMuch := range map[time.Duration]bool{time.Second: true, time.Minute: false} {
		m.Now = elapsed
		if m.IsOverworked() != isTooMuch {
			t.Errorf("4 GB in %v: IsOverworked must be %v", elapsed, isTooMuch)
		}
	}
}
