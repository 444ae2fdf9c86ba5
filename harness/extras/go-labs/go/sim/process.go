package sim

import (
	"flag"
	"os"
	"reflect"
	"slices"
	"time"
)

const (
	// launchTime passes before a new process runs, so its parent gets ahead, as on a real system.
	launchTime = 5 * time.Millisecond
	// Killed is the exit code of a process that a signal has ended.
	Killed = -1
)

// A Process is a group of goroutines with its own package variables.
// All processes of a test share one machine, and so one clock and one schedule.
type Process struct {
	ID       int
	HasEnded bool
	ExitCode int

	variables []reflect.Value
	arguments []string
	flags     *flag.FlagSet
	cleanups  []func()
	waiters   Queue
}

var (
	firstProcess = &Process{ID: 1}
	processes    = []*Process{firstProcess}
	// CurrentProcess is the one whose values are in the package variables.
	CurrentProcess = firstProcess
)

// StartProcess runs a program. The arguments begin with its name.
func StartProcess(program *Program, arguments []string) *Process {
	if firstProcess.variables == nil {
		firstProcess.variables = cloneAll(packageVariables)
	}
	p := &Process{
		ID:        len(processes) + 1,
		variables: cloneAll(packageVariables),
		arguments: slices.Clone(arguments),
		flags:     flag.NewFlagSet(arguments[0], flag.PanicOnError),
	}
	processes = append(processes, p)
	p.Start(func() {
		Sleep(launchTime)
		program.run()
		p.End(0)
	})
	return p
}

// FindProcess returns nil for an unknown ID.
func FindProcess(id int) *Process {
	if id < 1 || id > len(processes) {
		return nil
	}
	return processes[id-1]
}

// IsChild is false for the process of the test itself.
func (p *Process) IsChild() bool {
	return p != firstProcess
}

// Start makes a goroutine in this process, whichever process runs now.
func (p *Process) Start(body func()) {
	if p.HasEnded {
		return
	}
	caller := CurrentProcess
	CurrentProcess = p
	Start(body)
	CurrentProcess = caller
}

// enter must be called before one of the process's goroutines runs.
func (p *Process) enter() {
	previous := CurrentProcess
	if p == previous {
		return
	}
	exchangeVariables(previous.variables, p.variables)
	previous.arguments = os.Args
	previous.flags = flag.CommandLine
	os.Args = p.arguments
	flag.CommandLine = p.flags
	CurrentProcess = p
}

// AtEnd registers a cleanup that the operating system would do. It must not wait.
func (p *Process) AtEnd(cleanup func()) {
	p.cleanups = append(p.cleanups, cleanup)
}

// End does not return if the running goroutine belongs to the process.
// The goroutines stay parked for good, because a real exit runs no deferred calls.
func (p *Process) End(exitCode int) {
	p.HasEnded = true
	p.ExitCode = exitCode
	Active.forget(p)
	for _, cleanup := range p.cleanups {
		cleanup()
	}
	p.waiters.WakeAll()
	if p == CurrentProcess {
		pause()
	}
}

// Wait blocks until the process has ended.
func (p *Process) Wait() {
	if !p.HasEnded {
		p.waiters.Wait("the end of a process")
	}
}

func (m *Machine) forget(p *Process) {
	for _, list := range []*[]*Goroutine{&m.goroutines, &m.runnable} {
		*list = slices.DeleteFunc(*list, func(g *Goroutine) bool { return g.process == p })
	}
}
