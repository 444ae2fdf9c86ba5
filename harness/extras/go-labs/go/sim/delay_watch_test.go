package sim

import (
	"fmt"
	"slices"
	"testing"
)

// playLateGoroutines lets goroutines draw numbers between switches, and returns all that happened.
func playLateGoroutines(watch *DelayWatch) (history []string) {
	m := NewMachine(7)
	if watch != nil {
		m.WatchDelays(watch)
	}
	m.Lateness = 0.5
	m.Activate()
	defer m.ShutDown()
	for n := range 8 {
		Start(func() {
			Yield()
			history = append(history, fmt.Sprint(n, " draws ", m.Random.Int(), " at ", m.Now))
		})
	}
	m.Settle()
	_, hasAlarm := m.NextAlarm()
	history = append(history, fmt.Sprint("the machine draws ", m.Random.Int(), ", alarm ", hasAlarm))
	m.RingNext(lateTimeMax)
	return history
}

func TestWatchingDelaysChangesNoRun(t *testing.T) {
	var held, resumed []int
	watched := playLateGoroutines(&DelayWatch{
		OnHold:   func(delay WatchedDelay) { held = append(held, delay.Number) },
		OnResume: func(delay WatchedDelay) { resumed = append(resumed, delay.Number) },
	})
	if plain := playLateGoroutines(nil); !slices.Equal(watched, plain) {
		t.Errorf("got %q, wanted %q", watched, plain)
	}
	slices.Sort(resumed)
	if len(held) == 0 || !slices.Equal(held, resumed) {
		t.Errorf("held %v, and resumed %v", held, resumed)
	}
}

func TestSkippingDelaysKeepsTheDrawsAndAlarmsOfOthers(t *testing.T) {
	plain := playLateGoroutines(nil)
	skipping := playLateGoroutines(&DelayWatch{SkipFrom: 1})
	// No goroutine is left for later, so the machine's own line comes last.
	ofMachine := skipping[len(skipping)-1]
	punctualCount := slices.Index(plain, ofMachine)
	if punctualCount <= 0 || punctualCount == len(plain)-1 || len(skipping) != len(plain) {
		t.Fatalf("got %q, and without skipping %q", skipping, plain)
	}
	if !slices.Equal(skipping[:punctualCount], plain[:punctualCount]) {
		t.Errorf("got %q, and without skipping %q", skipping, plain)
	}
}
