// Package signal accepts handlers and never calls them, because nobody interrupts a simulation.
package signal

import "os"

func Notify(chan<- os.Signal, ...os.Signal) {}
func Stop(chan<- os.Signal)                 {}
func Ignore(...os.Signal)                   {}
func Reset(...os.Signal)                    {}
