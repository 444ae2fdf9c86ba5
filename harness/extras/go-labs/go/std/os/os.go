// Package os has simulated processes, and keeps a run's files out of the checkout.
package os

import (
	"fmt"

	"flotilla/sim"
)

func Exit(code int) {
	if sim.CurrentProcess.IsChild() {
		sim.CurrentProcess.End(code)
	}
	sim.Fail(fmt.Sprintf("called os.Exit(%d)", code))
}
