package server

import (
	"slices"
	"time"

	"flotilla/codec"
	"flotilla/sim"
)

// idleInterval saves inputs. After a timer that had no effect, the alarms of this much time
// ring within one input. They keep their order and their times on the server's clock.
const idleInterval = 10 * time.Millisecond

// latenesses are the choices for a life in a test that allows late goroutines.
var latenesses = []float64{0, 0.03, 0.2}

// A server is one life of a Raft.
type server struct {
	machine   *sim.Machine
	makeRaft  maker
	raft      Raft
	me        int
	endpoints []*Endpoint
	calls     callTable
	disk      disk
	service   service
	view      view
	commands  *codec.CommandTable
	answer    answer
	// lead is the time by which the machine's clock has run ahead of the kit's.
	lead    time.Duration
	timerAt time.Duration
	// stallProbability is 0 unless the test allows stalls.
	stallProbability float64
	// delayWatch is nil unless the kit has asked to hear of delays.
	delayWatch *sim.DelayWatch
}

// active is the server that handles an input.
var active *server

func newServer(boot input, makeRaft maker) *server {
	s := &server{
		machine:  sim.NewMachine(boot.Seed),
		makeRaft: makeRaft,
		me:       slices.Index(boot.Servers, boot.Self),
		calls:    newCallTable(boot.Seed),
	}
	for _, name := range boot.Servers {
		s.endpoints = append(s.endpoints, &Endpoint{name: name})
	}
	if len(boot.Records) > 0 {
		s.disk.saved = boot.Records[0]
	}
	if lab.NeedsInts {
		s.commands = codec.NewCommandTable(s.disk.saved.Commands)
	}
	if boot.Delays != nil {
		s.watchDelays(boot.Delays)
	}
	if boot.MayBeLate {
		s.machine.Lateness = latenesses[s.machine.Random.IntN(len(latenesses))]
	}
	if boot.MayStall {
		s.allowStalls()
	}
	return s
}

func (s *server) activate() {
	active = s
	codec.Commands = s.commands
	s.machine.Activate()
}

func (s *server) shutDown() {
	s.activate()
	s.machine.ShutDown()
}

func (s *server) emit(e effect) {
	s.answer.Effects = append(s.answer.Effects, e)
}

func (s *server) handle(in input) answer {
	s.activate()
	s.answer = answer{}
	s.beginDelayReport(in.Delays)
	now := time.Duration(in.Now)*time.Millisecond + s.lead
	s.moveClock(now, in.Type == "timer")
	switch in.Type {
	case "boot":
		s.boot()
	case "start":
		s.callNow(func() { s.start(in.Command) })
	case "snapshot":
		s.offerSnapshot(in.Index, in.Data)
	case "receive":
		s.machine.CountInput()
		s.receive(in.From, in.Message)
	}
	s.machine.Settle()
	s.callNow(s.observe)
	s.updateLockStall()
	s.machine.CheckLocks()
	if s.machine.Failure != nil {
		s.machine.Failure.Stack = withoutLabgob(s.machine.Failure.Stack)
		return answer{Error: s.machine.Failure, Delays: s.answer.Delays}
	}
	s.noteLeader(in)
	s.show()
	if s.machine.Now > now {
		s.lead += s.machine.Now - now
		now = s.machine.Now
		s.timerAt = 0
	}
	s.setTimer(now, in.Type == "timer")
	return s.answer
}

func (s *server) boot() {
	s.callNow(func() { s.raft = s.makeRaft(s) })
	failure := s.machine.Failure
	if failure != nil && failure.IsStuck && s.raft == nil && !lab.ReadsDuringMake {
		failure.Text += " (the labs' tester reads applyCh only after Make has returned)"
	}
}

// moveClock rings alarms only for a timer input. For other inputs it stops at the first alarm.
func (s *server) moveClock(now time.Duration, isTimer bool) {
	for isTimer && s.machine.RingNext(now) {
	}
	if at, exists := s.machine.NextAlarm(); exists {
		now = min(now, at)
	}
	s.machine.Now = max(s.machine.Now, now)
}

func (s *server) setTimer(now time.Duration, hasRung bool) {
	if hasRung {
		s.timerAt = 0
	}
	at, exists := s.machine.NextAlarm()
	if !exists {
		return
	}
	at = max(at, now+time.Millisecond)
	if hasRung && len(s.answer.Effects) == 0 {
		at = max(at, now+idleInterval)
	}
	if at != s.timerAt {
		s.timerAt = at
		s.emit(effect{Type: "setTimer", AfterMs: (at - now).Milliseconds()})
	}
}

// callNow calls a function of the solution that has to return within this input.
func (s *server) callNow(body func()) {
	caller := startPunctual(body)
	s.machine.Settle()
	s.machine.Await(caller)
}

func startPunctual(body func()) *sim.Goroutine {
	g := sim.Start(body)
	g.IsPunctual = true
	return g
}

func (s *server) start(command string) {
	if index, _, isLeader := s.raft.Start(s.commands.Command(command)); isLeader {
		s.answer.Index = &index
	}
}

func (s *server) observe() {
	sim.Self().IsObserver = true
	s.view.Term, s.view.IsLeader = s.raft.GetState()
}
