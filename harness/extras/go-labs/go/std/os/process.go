package os

import (
	"fmt"
	"os"

	"flotilla/sim"
)

func Getpid() int               { return sim.CurrentProcess.ID }
func Getuid() int               { return 1000 }
func Getgid() int               { return 1000 }
func Hostname() (string, error) { return "flotilla", nil }

type Process struct{ Pid int }

func FindProcess(pid int) (*Process, error) { return &Process{Pid: pid}, nil }

// Kill also accepts a process that has ended, as Unix does until the parent has waited for it.
func (p *Process) Kill() error {
	target := sim.FindProcess(p.Pid)
	if target == nil {
		return os.ErrProcessDone
	}
	if !target.IsChild() {
		sim.Fail("killed the process of the test")
	}
	if !target.HasEnded {
		target.End(sim.Killed)
	}
	return nil
}

func (p *Process) Signal(signal os.Signal) error {
	if signal != os.Kill {
		sim.FailUnsupported(fmt.Sprintf("Process.Signal(%v)", signal))
	}
	return p.Kill()
}

func (p *Process) Wait() (*ProcessState, error) {
	target := sim.FindProcess(p.Pid)
	if target == nil {
		return nil, os.ErrProcessDone
	}
	target.Wait()
	return &ProcessState{exitCode: target.ExitCode}, nil
}

type ProcessState struct{ exitCode int }

func (s *ProcessState) ExitCode() int { return s.exitCode }
func (s *ProcessState) Exited() bool  { return s.exitCode != sim.Killed }
func (s *ProcessState) Success() bool { return s.exitCode == 0 }

func (s *ProcessState) String() string {
	if s.Exited() {
		return fmt.Sprint("exit status ", s.exitCode)
	}
	return "signal: killed"
}
