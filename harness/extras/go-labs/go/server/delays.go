package server

import (
	"slices"
	"strings"

	"flotilla/sim"
)

// A delayRequest comes with each input of a run in which the kit wants to hear of delays.
type delayRequest struct {
	// SkipFrom counts only in a boot. See sim.DelayWatch.
	SkipFrom int
	// Draws is the count that the failing run reported for the same input.
	Draws *int
}

type delayReport struct {
	// Draws counts the random numbers that were drawn before the input.
	Draws         int          `json:"draws"`
	TakesAnyDraws bool         `json:"takesAnyDraws"`
	Events        []delayEvent `json:"events,omitempty"`
}

type delayEvent struct {
	Type   string `json:"type"`
	Number int    `json:"number"`
	// AfterEffects counts the effects of the answer that came before the event.
	AfterEffects int      `json:"afterEffects"`
	Of           string   `json:"of,omitempty"`
	Stack        []string `json:"stack,omitempty"`
}

func (s *server) watchDelays(request *delayRequest) {
	s.delayWatch = &sim.DelayWatch{
		SkipFrom: request.SkipFrom,
		OnHold:   func(delay sim.WatchedDelay) { s.reportDelay("hold", delay) },
		OnResume: func(delay sim.WatchedDelay) { s.reportDelay("resume", delay) },
	}
	s.machine.WatchDelays(s.delayWatch)
}

func (s *server) beginDelayReport(request *delayRequest) {
	if s.delayWatch == nil || request == nil {
		return
	}
	draws := s.delayWatch.Draws
	if request.Draws != nil {
		draws.Position = *request.Draws
	}
	s.answer.Delays = &delayReport{Draws: draws.Position, TakesAnyDraws: true}
}

func (s *server) reportDelay(eventType string, delay sim.WatchedDelay) {
	report := s.answer.Delays
	if report == nil {
		return
	}
	event := delayEvent{Type: eventType, Number: delay.Number, AfterEffects: len(s.answer.Effects)}
	event.Stack = slices.DeleteFunc(withoutLabgob(delay.Stack), isInPersister)
	if delay.IsBeforeStart {
		event.Of = "start"
	} else if delay.IsOfService {
		event.Of = "service"
	}
	report.Events = append(report.Events, event)
}

func isInPersister(place string) bool {
	return strings.Contains(place, "persister.go:")
}
