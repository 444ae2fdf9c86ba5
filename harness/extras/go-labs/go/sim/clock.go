package sim

import (
	"container/heap"
	"time"
)

// delayMax keeps a timer that is meant never to ring from overflowing.
const delayMax = 1000 * time.Hour

var epoch = time.Date(2020, time.January, 1, 0, 0, 0, 0, time.UTC)

type clock struct {
	Now time.Duration
	// offset differs between machines, because solutions seed generators with the date.
	offset     time.Duration
	alarms     alarmHeap
	alarmCount int
}

// An Alarm calls a function outside of any goroutine, so that function must not wait.
type Alarm struct {
	at   time.Duration
	ring func()
	// number orders the alarms that have the same time.
	number   int
	position int
}

// An alarmHeap has the earliest alarm first.
type alarmHeap []*Alarm

func (h alarmHeap) Len() int { return len(h) }

func (h alarmHeap) Less(a, b int) bool {
	if h[a].at == h[b].at {
		return h[a].number < h[b].number
	}
	return h[a].at < h[b].at
}

func (h alarmHeap) Swap(a, b int) {
	h[a], h[b] = h[b], h[a]
	h[a].position = a
	h[b].position = b
}

func (h *alarmHeap) Push(alarm any) {
	*h = append(*h, alarm.(*Alarm))
}

func (h *alarmHeap) Pop() any {
	last := len(*h) - 1
	alarm := (*h)[last]
	(*h)[last] = nil
	*h = (*h)[:last]
	return alarm
}

// Date is later at each call, as on a real machine. The step shows in UnixMicro, too.
func Date() time.Time {
	reading := Active.Now
	if Active.pace != nil {
		reading = Active.readClock()
	} else {
		Active.offset += time.Microsecond
	}
	if IsVaried() {
		return withMonotonicReading(reading+Active.offset, reading+Active.offset-variety.date)
	}
	return epoch.Add(reading + Active.offset)
}

// SetAlarm rounds the delay up to the kit's unit, the millisecond. A paced machine adds a lag.
func SetAlarm(delay time.Duration, ring func()) *Alarm {
	delay = min(max(delay, 1), delayMax)
	if Active.pace != nil {
		delay += Active.timerLag(delay)
	} else {
		delay = (delay + time.Millisecond - 1).Truncate(time.Millisecond)
	}
	return Active.addAlarm(delay, ring)
}

func (c *clock) addAlarm(delay time.Duration, ring func()) *Alarm {
	c.alarmCount++
	alarm := &Alarm{at: c.Now + delay, ring: ring, number: c.alarmCount, position: len(c.alarms)}
	heap.Push(&c.alarms, alarm)
	return alarm
}

// Cancel reports whether the alarm had yet to ring.
func (a *Alarm) Cancel() bool {
	if a == nil || a.position >= len(Active.alarms) || Active.alarms[a.position] != a {
		return false
	}
	heap.Remove(&Active.alarms, a.position)
	return true
}

// Sleep blocks the running goroutine.
func Sleep(delay time.Duration) {
	Interleave()
	SetAlarm(delay, Self().Wake)
	Wait(endOfSleep)
}

// NextAlarm returns the time of the earliest alarm.
func (m *Machine) NextAlarm() (at time.Duration, exists bool) {
	if len(m.alarms) == 0 {
		return 0, false
	}
	return m.alarms[0].at, true
}

// RingNext moves the clock to the earliest alarms, and runs whatever they wake.
// It reports false if there is none up to the limit.
func (m *Machine) RingNext(limit time.Duration) bool {
	at, exists := m.NextAlarm()
	if !exists || at > limit || m.Failure != nil {
		return false
	}
	m.Now = max(m.Now, at)
	m.ringDue()
	m.Settle()
	return true
}

func (c *clock) ringDue() {
	for len(c.alarms) > 0 && c.alarms[0].at <= c.Now {
		heap.Pop(&c.alarms).(*Alarm).ring()
	}
}
