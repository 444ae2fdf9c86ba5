package sim

// This file lets a solution look at its own goroutines, without a mark on the schedule.

// stackReplies is set while a goroutine asks the paused ones for their stacks.
var stackReplies chan []string

// A GoroutineView describes one goroutine.
type GoroutineView struct {
	// Reason completes "it waits for". It is empty if the goroutine could run.
	Reason string
	Stack  []string
}

// ViewGoroutines lists the goroutines of the running process, the oldest first.
func ViewGoroutines() (views []GoroutineView) {
	stackReplies = make(chan []string)
	defer func() { stackReplies = nil }()
	for _, g := range Active.goroutines {
		if g.process != CurrentProcess {
			continue
		}
		view := GoroutineView{Reason: g.waitsFor}
		if g == Self() {
			view.Stack = currentFrames()
		} else if g.hasBegun {
			g.turn <- struct{}{}
			view.Stack = <-stackReplies
		}
		views = append(views, view)
	}
	return views
}

// awaitTurn answers questions for the goroutine's stack, until it may really run.
func (g *Goroutine) awaitTurn() {
	<-g.turn
	for stackReplies != nil {
		stackReplies <- currentFrames()
		<-g.turn
	}
}

// IsPrinting reports whether the running goroutine is between BeginPrint and EndPrint.
func IsPrinting() bool {
	return Self().printDepth > 0
}
