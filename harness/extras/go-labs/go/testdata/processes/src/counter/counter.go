// Package counter is a server that keeps all of its state in package variables.
package counter

import (
	"flag"
	"fmt"
	"net"
	"time"
)

var (
	total    = &totals[0]
	totals   = []int{100}
	step     = flag.Int("step", 1, "the amount that a request adds")
	requests int
	boots    int
)

func init() { boots++ }

func Serve(socket string) {
	defer panic("a killed process ran a deferred call")
	time.AfterFunc(time.Minute, func() { panic("a killed process rang a timer") })
	go func() {
		time.Sleep(time.Minute)
		panic("a killed process woke up")
	}()
	listener, _ := net.Listen("unix", socket)
	for {
		client, _ := listener.Accept()
		time.AfterFunc(time.Millisecond, func() {
			*total += *step
			requests++
			fmt.Fprintln(client, totals[0], requests, boots)
		})
	}
}
