package sim

import (
	"fmt"
	"math/rand/v2"
	"testing"
)

func outcomeOf(operation func() any) (text string) {
	defer func() {
		if cause := recover(); cause != nil {
			text = fmt.Sprint(cause)
		}
	}()
	return fmt.Sprint(operation())
}

func TestAChannelActsLikeARealOne(t *testing.T) {
	for seed := range uint64(100) {
		random := rand.New(rand.NewPCG(seed, 0))
		actual := make(chan int, seed%4)
		simulated := make(chan int, seed%4)
		failure := playForASecond(seed, func() {
			for step := range 20 {
				if random.IntN(20) == 0 {
					wanted := outcomeOf(func() any { close(actual); return nil })
					if got := outcomeOf(func() any { Close(simulated); return nil }); got != wanted {
						t.Errorf("seed %d, close: got %s, wanted %s", seed, got, wanted)
					}
				}
				// One of the two cases has a nil channel, so Go has no choice.
				var actualEnds, simulatedEnds [2]chan int
				direction := random.IntN(2)
				actualEnds[direction] = actual
				simulatedEnds[direction] = simulated
				wanted := outcomeOf(func() any { return selectReally(actualEnds, step) })
				got := outcomeOf(func() any { return selectSimulated(simulatedEnds, step) })
				if got != wanted || Len(simulated) != len(actual) {
					t.Errorf("seed %d, step %d: got %s, wanted %s", seed, step, got, wanted)
				}
			}
		})
		if failure != "" {
			t.Error(failure)
		}
	}
}

func selectReally(ends [2]chan int, value int) string {
	select {
	case ends[0] <- value:
		return "sent"
	case received, isOpen := <-ends[1]:
		return fmt.Sprint(received, isOpen)
	default:
		return "blocked"
	}
}

func selectSimulated(ends [2]chan int, value int) string {
	select {
	case <-BeginSelect():
	case <-SendCase(ends[0])(value):
		return "sent"
	case received, isOpen := <-ReceiveCase(ends[1]):
		return fmt.Sprint(received, isOpen)
	default:
		return "blocked"
	case <-EndSelect(true):
	}
	return "took an added case"
}
