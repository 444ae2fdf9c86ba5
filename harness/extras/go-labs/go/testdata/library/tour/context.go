package tour

import (
	"context"
	"errors"
	"fmt"
	"time"
)

func init() {
	add("context causes", contextCauses)
	add("context deadlines", contextDeadlines)
	add("context callbacks", contextCallbacks)
	add("context parents", foreignParents)
}

var errReason = errors.New("a reason")

func show(ctx context.Context) {
	_, hasDeadline := ctx.Deadline()
	fmt.Println(ctx.Err(), context.Cause(ctx), hasDeadline)
}

func contextCauses() {
	parent, cancel := context.WithCancelCause(context.Background())
	early, cancelEarly := context.WithCancel(parent)
	child, _ := context.WithCancel(context.WithValue(parent, "key", "value"))
	detached := context.WithoutCancel(child)
	show(child)
	cancelEarly()
	cancel(errReason)
	cancel(errors.New("a second reason"))
	late, _ := context.WithCancel(child)
	for _, ctx := range []context.Context{parent, early, child, detached, late} {
		show(ctx)
	}
	fmt.Println(parent, early, detached.Value("key"))
	fmt.Println(panicOf(func() { context.WithCancel(nil) }))
}

func contextDeadlines() {
	short, _ := context.WithTimeoutCause(context.Background(), time.Millisecond, errReason)
	long, _ := context.WithTimeoutCause(short, time.Hour, errors.New("too late"))
	<-long.Done()
	past, _ := context.WithDeadlineCause(context.Background(), time.Time{}, errReason)
	cancelled, cancel := context.WithTimeoutCause(context.Background(), time.Hour, errReason)
	cancel()
	for _, ctx := range []context.Context{short, long, past, cancelled} {
		show(ctx)
	}
	first, _ := short.Deadline()
	second, _ := long.Deadline()
	fmt.Println(first.Equal(second))
}

func contextCallbacks() {
	ctx, cancel := context.WithCancel(context.Background())
	calls := make(chan string)
	stopFirst := context.AfterFunc(ctx, func() { calls <- "first" })
	stopSecond := context.AfterFunc(ctx, func() { calls <- "second" })
	fmt.Println(stopFirst(), stopFirst())
	cancel()
	fmt.Println(<-calls, stopSecond())
	context.AfterFunc(ctx, func() { calls <- "after the end" })
	fmt.Println(<-calls)
	timed, _ := context.WithTimeout(context.Background(), time.Millisecond)
	context.AfterFunc(timed, func() { calls <- "after the deadline" })
	fmt.Println(<-calls)
}

// A shutdown ends with a channel of its own.
type shutdown struct {
	context.Context
	done chan struct{}
}

func (s shutdown) Done() <-chan struct{} { return s.done }

func (s shutdown) Err() error {
	select {
	case <-s.done:
		return context.Canceled
	default:
		return nil
	}
}

type notifyingShutdown struct {
	shutdown
	stops chan bool
}

func (n notifyingShutdown) AfterFunc(func()) func() bool {
	return func() bool {
		n.stops <- true
		return true
	}
}

func foreignParents() {
	inner, cancelInner := context.WithCancel(context.Background())
	parent := shutdown{inner, make(chan struct{})}
	child, _ := context.WithCancel(parent)
	cancelInner()
	show(child)
	close(parent.done)
	<-child.Done()
	show(child)
	late, _ := context.WithCancel(parent)
	show(late)

	notifier := notifyingShutdown{shutdown{inner, make(chan struct{})}, make(chan bool)}
	context.WithTimeout(notifier, time.Millisecond)
	fmt.Println(<-notifier.stops)
}
