// Package pprof lists the simulated goroutines, in a text that is the same in every run.
// The other profiles describe the real program.
package pprof

import (
	"fmt"
	"io"
	"runtime/pprof"
	"strings"

	"flotilla/sim"
)

// standardProfile has a name that keeps the embedded field unexported.
type standardProfile = pprof.Profile

type Profile struct{ *standardProfile }

var profilesByName = map[string]*Profile{}

func Lookup(name string) *Profile {
	standard := pprof.Lookup(name)
	if standard != nil && profilesByName[name] == nil {
		profilesByName[name] = &Profile{standard}
	}
	return profilesByName[name]
}

func NewProfile(name string) *Profile {
	pprof.NewProfile(name)
	return Lookup(name)
}

func Profiles() (profiles []*Profile) {
	for _, standard := range pprof.Profiles() {
		profiles = append(profiles, Lookup(standard.Name()))
	}
	return profiles
}

func (p *Profile) Count() int {
	if p.Name() != "goroutine" {
		return p.standardProfile.Count()
	}
	return len(sim.ViewGoroutines())
}

// WriteTo writes Go's binary format if the level of detail is 0.
func (p *Profile) WriteTo(out io.Writer, detail int) error {
	if p.Name() != "goroutine" || detail == 0 {
		return p.standardProfile.WriteTo(out, detail)
	}
	views := sim.ViewGoroutines()
	var text strings.Builder
	fmt.Fprintf(&text, "goroutine profile: total %d\n", len(views))
	for position, view := range views {
		state := "runnable"
		if view.Reason != "" {
			state = "waits for " + view.Reason
		}
		fmt.Fprintf(&text, "\ngoroutine %d [%s]:\n", position+1, state)
		for _, frame := range view.Stack {
			fmt.Fprintln(&text, frame)
		}
	}
	_, err := io.WriteString(out, text.String())
	return err
}
