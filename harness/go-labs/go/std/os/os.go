// Package os lets Exit end only one server.
package os

import (
	"fmt"

	"flotilla/sim"
)

func Exit(code int) { sim.Fail(fmt.Sprintf("called os.Exit(%d)", code)) }
func Getpid() int   { return 1 }
