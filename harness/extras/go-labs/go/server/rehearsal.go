package server

import (
	"encoding/json"
	"os"
	"reflect"
	"slices"
	"time"

	"flotilla/sim"
)

const (
	// The kit accepts timing within these bounds.
	heartbeatMsMin = 10
	timeoutMsMax   = 10_000

	rounds = 10
	// Each half of a round ends at one of these limits.
	samplesMax    = 6
	durationMsMax = 12_000
	inputsMax     = 10_000
)

// A greeting tells the kit the solution's timing. Without one the kit uses its own.
type greeting struct {
	Protocol             int   `json:"protocol"`
	HeartbeatIntervalMs  int64 `json:"heartbeatIntervalMs,omitempty"`
	ElectionTimeoutMs    int64 `json:"electionTimeoutMs,omitempty"`
	ElectionTimeoutMaxMs int64 `json:"electionTimeoutMaxMs,omitempty"`
	ReportsDelays        bool  `json:"reportsDelays,omitempty"`
}

// A rehearsal runs three servers on an instant network, and then cuts all links.
// The solution's timing is spread over its code, so it can only be measured.
type rehearsal struct {
	actors        []*actor
	mail          []input
	isCut         bool
	now           int64
	heartbeatGaps []int64
	timeouts      []int64
}

type actor struct {
	*server
	timerAt int64
	// heardAt is the time of its last request from a leader, or of its last candidacy.
	heardAt int64
}

// heartbeatInterval is known after the rehearsal.
var heartbeatInterval time.Duration

// rehearsalBug answers all later inputs, because a test with the wrong timing would be unfair.
var rehearsalBug *sim.Failure

var actorNames = []string{"S1", "S2", "S3"}

func rehearse(makeRaft maker) (result greeting) {
	defer muteOutput()()
	defer func() {
		if cause := recover(); cause != nil {
			rehearsalBug = sim.KitFailure(cause)
			result = greeting{Protocol: 1}
		}
	}()
	r := &rehearsal{}
	for round := range rounds {
		r.playRound(makeRaft, round)
		for _, a := range r.actors {
			if failure := a.machine.Failure; failure != nil && failure.IsKitBug {
				rehearsalBug = failure
			}
		}
		// An endless loop would take its time in every round.
		if slices.ContainsFunc(r.actors, isStuck) {
			break
		}
	}
	if len(r.timeouts) == 0 || len(r.heartbeatGaps) == 0 {
		return greeting{Protocol: 1}
	}
	heartbeat := min(max(slices.Max(r.heartbeatGaps), heartbeatMsMin), timeoutMsMax/4)
	heartbeatInterval = time.Duration(heartbeat) * time.Millisecond
	shortest := min(max(slices.Min(r.timeouts), heartbeat+1), timeoutMsMax/2)
	longest := max(slices.Max(r.timeouts), shortest+1)
	return greeting{
		Protocol:            1,
		ReportsDelays:       true,
		HeartbeatIntervalMs: heartbeat,
		ElectionTimeoutMs:   shortest,
		// A sample rarely holds the longest timeout there can be.
		ElectionTimeoutMaxMs: min(longest+longest/10, timeoutMsMax),
	}
}

func isStuck(a *actor) bool {
	return a.machine.Failure != nil && a.machine.Failure.IsStuck
}

// muteOutput changes the file itself, because loggers keep pointers to it.
func muteOutput() (restore func()) {
	original := *os.Stderr
	null, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	if err == nil {
		*os.Stderr = *null
	}
	return func() { *os.Stderr = original }
}

func (r *rehearsal) playRound(makeRaft maker, round int) {
	*r = rehearsal{heartbeatGaps: r.heartbeatGaps, timeouts: r.timeouts}
	for n, name := range actorNames {
		seed := uint64(round*len(actorNames)+n) * 50_000_017
		boot := input{Type: "boot", ID: n, Self: name, Servers: actorNames, Seed: seed}
		a := &actor{server: newServer(boot, makeRaft)}
		defer a.shutDown()
		r.actors = append(r.actors, a)
		r.give(boot)
		if log := a.ownLog(); log.Kind() == reflect.Slice {
			placeholderCount = log.Len()
		}
	}
	r.collect(&r.heartbeatGaps)
	r.isCut = true
	r.collect(&r.timeouts)
	for _, a := range r.actors {
		if problem := a.tryKill(); problem != "" {
			collect(problem)
		}
	}
}

func (r *rehearsal) collect(samples *[]int64) {
	end := r.now + durationMsMax
	wanted := len(*samples) + samplesMax
	for range inputsMax {
		if len(r.mail) > 0 {
			next := r.mail[0]
			r.mail = r.mail[1:]
			r.give(next)
			continue
		}
		if len(*samples) >= wanted {
			return
		}
		var earliest *actor
		r.now = end
		for _, a := range r.actors {
			if a.timerAt > 0 && a.timerAt < r.now {
				earliest = a
				r.now = a.timerAt
			}
		}
		if earliest == nil {
			return
		}
		earliest.timerAt = 0
		r.give(input{Type: "timer", ID: earliest.me})
	}
}

func (r *rehearsal) give(in input) {
	a := r.actors[in.ID]
	termBefore := a.view.Term
	in.Now = r.now
	for _, e := range a.handle(in).Effects {
		if e.Type == "setTimer" {
			a.timerAt = r.now + e.AfterMs
		}
		if e.Type == "send" && !r.isCut {
			r.post(a, e)
		}
	}
	if r.isCut && a.view.Term > termBefore {
		r.measure(a, &r.timeouts)
	}
}

func (r *rehearsal) post(from *actor, send effect) {
	in := input{Type: "receive", ID: slices.Index(actorNames, send.To), From: actorNames[from.me]}
	if err := json.Unmarshal(send.Message, &in.Message); err != nil {
		panic(err)
	}
	r.mail = append(r.mail, in)
	if from.view.IsLeader && in.Message["#call"] != nil {
		r.measure(r.actors[in.ID], &r.heartbeatGaps)
		from.heardAt = 0
	}
}

func (r *rehearsal) measure(a *actor, gaps *[]int64) {
	if a.heardAt > 0 {
		*gaps = append(*gaps, r.now-a.heardAt)
	}
	a.heardAt = r.now
}
