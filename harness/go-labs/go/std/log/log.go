// Package log keeps the real time out of the trace, and lets Fatal end only one server.
package log

import (
	"fmt"
	"io"
	"log"
	"strings"

	"flotilla/sim"
)

const clockFlags = log.Ldate | log.Ltime | log.Lmicroseconds

func SetFlags(flags int) {
	log.SetFlags(flags &^ clockFlags)
}

// SetOutput only switches the log off. Lines that were meant for a file go into the trace.
func SetOutput(out io.Writer) {
	if out == io.Discard {
		log.SetOutput(out)
	}
}

func New(out io.Writer, prefix string, flags int) *log.Logger {
	return log.New(out, prefix, flags&^clockFlags)
}

func Fatal(values ...any) {
	sim.Fail("called log.Fatal: " + strings.TrimSpace(fmt.Sprint(values...)))
}

func Fatalf(format string, values ...any) { Fatal(fmt.Sprintf(format, values...)) }
func Fatalln(values ...any)               { Fatal(fmt.Sprintln(values...)) }
