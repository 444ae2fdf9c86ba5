package sim

import (
	"reflect"
	"slices"
)

// A channel is the state of one of the solution's channels. The real one stays empty.
type channel struct {
	capacity  int
	values    []any
	isClosed  bool
	hidesLen  bool
	senders   []*selectCase
	receivers []*selectCase
}

// A selectCase is a send or a receive that may happen.
type selectCase struct {
	channel *channel
	isSend  bool
	value   any
	// hasMetClose is true if the case ended because its channel was closed.
	hasMetClose bool
	// choose wakes the goroutine that waits for this case.
	choose func()
	// publish makes the real select statement take this case.
	publish func()
	// waitingAt has the frames of a send that blocks, if delays are watched.
	waitingAt []string
}

func stateOf(realChannel any) *channel {
	value := reflect.ValueOf(realChannel)
	if value.IsNil() {
		// Nobody else gets this one, so it blocks forever.
		return &channel{}
	}
	if Active.pace != nil {
		return weakState(value)
	}
	state := Active.channels[value.UnsafePointer()]
	if state == nil {
		state = &channel{capacity: value.Cap()}
		Active.channels[value.UnsafePointer()] = state
	}
	return state
}

func (c *selectCase) queue() *[]*selectCase {
	if c.isSend {
		return &c.channel.senders
	}
	return &c.channel.receivers
}

// attempt does the send or the receive, unless that would block.
func (c *selectCase) attempt() bool {
	ch := c.channel
	if ch.isClosed && (c.isSend || len(ch.values) == 0) {
		c.hasMetClose = true
		return true
	}
	if c.isSend {
		return ch.offer(c.value)
	}
	if len(ch.senders) > 0 {
		ch.values = append(ch.values, ch.senders[0].value)
		ch.senders[0].choose()
	}
	if len(ch.values) == 0 {
		return false
	}
	c.value = ch.values[0]
	// A test of memory would see a value that stays in the array.
	ch.values[0] = nil
	ch.values = ch.values[1:]
	return true
}

func (ch *channel) offer(value any) bool {
	if len(ch.receivers) > 0 {
		ch.receivers[0].value = value
		ch.receivers[0].choose()
		return true
	}
	if len(ch.values) == ch.capacity {
		return false
	}
	ch.values = append(ch.values, value)
	return true
}

// BeginSelect opens a select statement. The statement stays in the code, with two more cases:
//
//	select {
//	case <-BeginSelect():
//	case x := <-ReceiveCase(in):
//	case <-SendCase(out)(y):
//	case <-EndSelect(hasDefault):
//	}
//
// Go evaluates these calls in order. EndSelect waits, and then makes one real channel ready.
func BeginSelect() <-chan struct{} {
	Self().selects = append(Self().selects, nil)
	return nil
}

func addCase(c *selectCase) {
	selects := Self().selects
	selects[len(selects)-1] = append(selects[len(selects)-1], c)
}

// ReceiveCase returns a real channel, which gets the value if this case is chosen.
func ReceiveCase[T any](from <-chan T) <-chan T {
	result := make(chan T, 1)
	c := &selectCase{channel: stateOf(from)}
	c.publish = func() {
		if !c.hasMetClose {
			// The assertion fails only for a nil interface, which is the zero value.
			value, _ := c.value.(T)
			result <- value
		}
		close(result)
	}
	addCase(c)
	return result
}

// SendCase takes the value in a second call, so that Go converts it to the channel's type.
func SendCase[T any](to chan<- T) func(T) <-chan struct{} {
	return func(value T) <-chan struct{} {
		sent := make(chan struct{})
		c := &selectCase{channel: stateOf(to), isSend: true, value: value}
		c.publish = func() {
			if c.hasMetClose {
				Panic("send on closed channel")
			}
			close(sent)
		}
		addCase(c)
		return sent
	}
}

// EndSelect chooses among the cases since BeginSelect.
func EndSelect(hasDefault bool) <-chan struct{} {
	g := Self()
	cases := g.selects[len(g.selects)-1]
	g.selects[len(g.selects)-1] = nil
	g.selects = g.selects[:len(g.selects)-1]
	if hasDefault {
		Poll()
	}
	// Only go-test lets a receiver be late. The delays of go-labs are so frequent that a solution
	// which sends without blocking would lose far more signals than in real Go.
	if slices.ContainsFunc(cases, func(c *selectCase) bool { return c.isSend }) {
		Yield()
	} else {
		Interleave()
	}
	shuffle(cases)
	for _, c := range cases {
		if c.attempt() {
			noteMissedCases(cases, c)
			c.publish()
			return nil
		}
	}
	if !hasDefault {
		chosen := waitForAny(cases)
		noteMissedCases(cases, chosen)
		chosen.publish()
	}
	return nil
}

func waitForAny(cases []*selectCase) (chosen *selectCase) {
	g := Self()
	for _, c := range cases {
		*c.queue() = append(*c.queue(), c)
		if c.isSend {
			c.waitingAt = watchedFrames()
		}
		c.choose = func() {
			chosen = c
			for _, other := range cases {
				remove(other.queue(), other)
			}
			g.Wake()
		}
	}
	Wait("a channel")
	return chosen
}

// Receive blocks like a receive: `<-ch` becomes `<-Receive(ch)`.
func Receive[T any](from <-chan T) <-chan T {
	BeginSelect()
	result := ReceiveCase(from)
	EndSelect(false)
	return result
}

// ReceiveAny receives from a channel whose type is known only at run time.
func ReceiveAny(realChannel any) (value any, isOpen bool) {
	c := &selectCase{channel: stateOf(realChannel)}
	if !c.attempt() {
		waitForAny([]*selectCase{c})
	}
	return c.value, !c.hasMetClose
}

// Send blocks like a send: `ch <- x` becomes `Send(ch)(x)`.
func Send[T any](to chan<- T) func(T) {
	return func(value T) {
		BeginSelect()
		SendCase(to)(value)
		EndSelect(false)
	}
}

// Offer drops the value if a send would block. An alarm may call it.
func Offer(to, value any) {
	stateOf(to).offer(value)
}

// Drain empties a channel's buffer.
func Drain(realChannel any) {
	stateOf(realChannel).values = nil
}

// InterleavedLen replaces the built-in function for channels.
func InterleavedLen(realChannel any) int {
	Interleave()
	if stateOf(realChannel).hidesLen {
		return 0
	}
	return Len(realChannel)
}

// Cap replaces the built-in function for channels.
func Cap(realChannel any) int {
	if state := stateOf(realChannel); !state.hidesLen {
		return state.capacity
	}
	return 0
}

// HideLen makes a channel look unbuffered to the solution, as a timer's does since Go 1.23.
func HideLen(realChannel any) {
	stateOf(realChannel).hidesLen = true
}

// InterleavedClose replaces the built-in function.
func InterleavedClose(realChannel any) {
	Interleave()
	Close(realChannel)
}

// Len counts the values in a channel's buffer.
func Len(realChannel any) int {
	return len(stateOf(realChannel).values)
}

// Close wakes all that wait on a channel. An alarm may call it.
func Close(realChannel any) {
	if reflect.ValueOf(realChannel).IsNil() {
		Panic("close of nil channel")
	}
	ch := stateOf(realChannel)
	if ch.isClosed {
		Panic("close of closed channel")
	}
	ch.isClosed = true
	for _, queue := range []*[]*selectCase{&ch.receivers, &ch.senders} {
		for len(*queue) > 0 {
			(*queue)[0].hasMetClose = true
			(*queue)[0].choose()
		}
	}
}
