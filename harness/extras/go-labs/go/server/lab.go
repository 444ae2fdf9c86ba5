package server

import "io"

// A Lab is the solution, and the ways of its tester, which differ between the years.
type Lab struct {
	// Make is called by reflection, because its types differ between solutions.
	Make          any
	MakePersister func() Persister
	// NewStream uses the checkout's labgob, or plain gob in the years before labgob.
	NewStream func(io.ReadWriter) Stream
	// HasOldMessages is true if an ApplyMsg has Index and UseSnapshot.
	HasOldMessages bool
	// NeedsInts is true if the solution relies on a tester whose commands are all ints.
	NeedsInts bool
	// ReadsDuringMake is true if the tester reads applyCh before Make returns, as until 2020.
	ReadsDuringMake bool
	// ChecksSnapshots is true if the tester decodes each snapshot, as it does since 2022.
	ChecksSnapshots     bool
	OnOtherArgumentType Reaction
}

// A Reaction says what happens to a Call whose arguments have another type than its handler's.
type Reaction int

const (
	// Warn is for a solution that comes without labrpc, so that its year is unknown.
	Warn Reaction = iota
	// Refuse is labrpc's reaction until 2025.
	Refuse
	// Convert is labrpc's reaction since 2026.
	Convert
)

var lab Lab
