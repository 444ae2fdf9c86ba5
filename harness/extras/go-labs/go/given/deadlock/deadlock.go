// Package deadlock replaces the module go-deadlock with plain mutexes, because the scheduler
// finds deadlocks itself. The original prints addresses, and starts a goroutine for each Lock.
package deadlock

import (
	"io"
	"sync"
	"time"
)

type (
	Cond      = sync.Cond
	Locker    = sync.Locker
	Map       = sync.Map
	Mutex     = sync.Mutex
	Once      = sync.Once
	Pool      = sync.Pool
	RWMutex   = sync.RWMutex
	WaitGroup = sync.WaitGroup
)

var NewCond = sync.NewCond

// Opts has no effect.
var Opts struct {
	DeadlockTimeout           time.Duration
	Disable                   bool
	DisableLockOrderDetection bool
	LogBuf                    io.Writer
	MaxMapSize                int
	OnPotentialDeadlock       func()
	PrintAllCurrentGoroutines bool
}
