package server

import (
	"reflect"
	"strconv"
	"time"

	"flotilla/codec"
	"flotilla/sim"
)

const (
	// A Call without a reply considers giving up at this interval.
	callCheckInterval = 100 * time.Millisecond
	callTimeMax       = 5 * time.Second
)

// An Endpoint is a labrpc.ClientEnd.
type Endpoint struct {
	name string
	// These are the numbers of the latest call, and of the latest that got a reply.
	lastSent     int
	lastAnswered int
}

type call struct {
	to     *Endpoint
	number int
	term   int
	sentAt time.Duration
	caller *sim.Goroutine
	alarm  *sim.Alarm
	reply  object
}

type callTable struct {
	// life is part of each id, so a reply to an earlier life finds no call.
	life        string
	count       int
	waitingByID map[string]*call
}

func newCallTable(seed uint64) callTable {
	return callTable{life: strconv.FormatUint(seed, 36), waitingByID: map[string]*call{}}
}

// Call sends a request, and reports whether its reply came.
func (e *Endpoint) Call(method string, arguments, reply any) bool {
	s := active
	_, name := splitMethod(method)
	sim.Self().HasReply = false
	sim.Yield()
	request := s.packArguments(method, arguments)
	if e == nil {
		sim.Panic("Call on a nil *labrpc.ClientEnd")
	}
	s.noteRequest(name)
	s.calls.count++
	e.lastSent = s.calls.count
	c := &call{to: e, number: s.calls.count, sentAt: s.machine.Now, caller: sim.Self()}
	c.term = s.view.Term
	id := s.calls.life + "-" + strconv.Itoa(c.number)
	s.send(e.name, name, request, `"#call":"`+id+`"`)
	s.calls.waitingByID[id] = c
	s.checkLater(id)
	sim.Wait(sim.RPCReply)
	if c.reply == nil {
		return false
	}
	c.caller.HasReply = true
	s.unpackReply(method, c.reply, reply)
	return true
}

// checkLater lets the checks of all calls fall on the same instants, which saves inputs.
func (s *server) checkLater(id string) {
	c := s.calls.waitingByID[id]
	at := (s.machine.Now + 2*callCheckInterval - 1).Truncate(callCheckInterval)
	c.alarm = sim.SetAlarm(at-s.machine.Now, func() {
		if s.givesUp(c) {
			s.endCall(id, nil)
		} else {
			s.checkLater(id)
		}
	})
}

// givesUp guesses whether a message was lost. labrpc knows that, and then returns false soon.
// Other calls stay open for long, because late replies bring bugs to light.
func (s *server) givesUp(c *call) bool {
	age := s.machine.Now - c.sentAt
	if age >= callTimeMax {
		return true
	}
	isOvertaken := c.to.lastAnswered > c.number
	if isOvertaken && c.term == s.view.Term {
		return s.machine.Random.IntN(2) == 0
	}
	// A leader that has sent nothing since may be waiting for this call.
	return s.view.IsLeader && c.to.lastSent == c.number && age > heartbeatInterval
}

func (s *server) endCall(id string, reply object) {
	c := s.calls.waitingByID[id]
	if c == nil {
		return
	}
	delete(s.calls.waitingByID, id)
	if reply != nil {
		c.to.lastAnswered = max(c.to.lastAnswered, c.number)
	}
	c.reply = reply
	c.alarm.Cancel()
	c.caller.Wake()
}

// send makes the fields of the solution's struct the fields of the message.
func (s *server) send(to, name string, body reflect.Value, idField string) {
	encoded := string(codec.Encode(body))
	fields := `"value":` + encoded + ","
	if encoded == "{}" {
		fields = ""
	} else if encoded[0] == '{' {
		fields = encoded[1:len(encoded)-1] + ","
	}
	message := `{"type":"` + name + `",` + fields + idField + "}"
	s.emit(effect{Type: "send", To: to, Message: []byte(message)})
}

func payload(message object) any {
	if value, isWrapped := message["value"]; isWrapped {
		return value
	}
	return message
}

func (s *server) receive(from string, message object) {
	if id, isReply := message["#reply"].(string); isReply {
		s.endCall(id, message)
		return
	}
	// A handler that starts late is the same as a slow request, which the kit's network has.
	startPunctual(func() {
		name := message["type"].(string)
		handler := s.handler(name)
		arguments := codec.DecodeNew(payload(message), handler.Type().In(0))
		reply := reflect.New(handler.Type().In(1).Elem())
		handler.Call([]reflect.Value{arguments, reply})
		s.send(from, name+"Reply", reply, `"#reply":"`+message["#call"].(string)+`"`)
	})
}
