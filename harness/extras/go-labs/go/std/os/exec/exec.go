// Package exec starts the checkout's own programs as simulated processes.
package exec

import (
	"errors"
	"io"
	"path/filepath"
	"strings"
	"syscall"

	"flotilla/sim"
	"flotilla/std/os"
)

type Cmd struct {
	Path         string
	Args         []string
	Process      *os.Process
	ProcessState *os.ProcessState

	// These fields have no effect. A process shares the test's output, folder and environment.
	Dir         string
	Env         []string
	Stdin       io.Reader
	Stdout      io.Writer
	Stderr      io.Writer
	SysProcAttr *syscall.SysProcAttr
}

type ExitError struct{ *os.ProcessState }

func (e *ExitError) Error() string { return e.String() }

func Command(name string, arguments ...string) *Cmd {
	return &Cmd{Path: name, Args: append([]string{name}, arguments...)}
}

func (c *Cmd) String() string { return strings.Join(c.Args, " ") }

func (c *Cmd) Start() error {
	if c.Process != nil {
		return errors.New("exec: already started")
	}
	name := strings.TrimSuffix(filepath.Base(c.Path), ".exe")
	program := sim.ProgramsByName[name]
	if program == nil {
		sim.Fail("started the program " + name + ", whose source is not in the checkout's folder main")
	}
	c.Process = &os.Process{Pid: sim.StartProcess(program, c.Args).ID}
	return nil
}

func (c *Cmd) Wait() (err error) {
	if c.Process == nil {
		return errors.New("exec: not started")
	}
	c.ProcessState, err = c.Process.Wait()
	if err == nil && !c.ProcessState.Success() {
		return &ExitError{c.ProcessState}
	}
	return err
}

func (c *Cmd) Run() error {
	if err := c.Start(); err != nil {
		return err
	}
	return c.Wait()
}

func (c *Cmd) Output() ([]byte, error) {
	sim.FailUnsupported("Cmd.Output")
	return nil, nil
}

func (c *Cmd) CombinedOutput() ([]byte, error) {
	sim.FailUnsupported("Cmd.CombinedOutput")
	return nil, nil
}
