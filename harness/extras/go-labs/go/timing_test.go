package main

import (
	"os/exec"
	"strings"
	"testing"
)

const (
	huntedSeeds = 100
	// The fixed forms run with every pair of a machine and a focus.
	fixedSeeds = 20
)

func TestSomeSeedDoesWhatGoCanDo(t *testing.T) {
	program := buildSeeded(t, "timing")
	listed, err := exec.Command(string(program), "-list").Output()
	check(err)
	for _, test := range strings.Fields(string(listed)) {
		t.Run(test, func(t *testing.T) {
			seed := 1
			for program.run(test, seed).Verdict != "fail" {
				if seed++; seed > huntedSeeds {
					t.Fatal("no seed finds the mistake")
				}
			}
			t.Log("seed", seed, "finds the mistake")
			for fixedSeed := seed; fixedSeed < seed+fixedSeeds; fixedSeed++ {
				if result := program.run(test, fixedSeed, "--", "-fixed"); result.Verdict != "pass" {
					t.Errorf("seed %d fails the fixed form: %s", fixedSeed, result.output)
				}
			}
		})
	}
}
