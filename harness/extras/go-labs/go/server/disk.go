package server

import (
	"bytes"

	"flotilla/sim"
)

// A Persister is the solution's own, because some students add methods to it.
type Persister interface {
	ReadRaftState() []byte
}

// A record holds all that a server has saved.
type record struct {
	State    []byte `json:"raftstate"`
	Snapshot []byte `json:"snapshot"`
	// Commands has the texts behind the ints in State, if the solution needs ints.
	Commands []string `json:"commands,omitempty"`
}

type disk struct {
	persister Persister
	saved     record
}

// mount fills a new persister with the record that has survived.
// The builder has checked that one of these cases fits (shape.go).
func (s *server) mount(persister Persister) {
	saved := s.disk.saved
	switch writer := persister.(type) {
	case interface{ Save(state, snapshot []byte) }:
		writer.Save(bytes.Clone(saved.State), bytes.Clone(saved.Snapshot))
	case interface{ SaveStateAndSnapshot(state, snapshot []byte) }:
		writer.SaveStateAndSnapshot(bytes.Clone(saved.State), bytes.Clone(saved.Snapshot))
	case interface{ SaveRaftState(state []byte) }:
		writer.SaveRaftState(bytes.Clone(saved.State))
		if keeper, hasSnapshots := persister.(interface{ SaveSnapshot([]byte) }); hasSnapshots {
			keeper.SaveSnapshot(bytes.Clone(saved.Snapshot))
		}
	default:
		panic("the Persister has no method that saves")
	}
	s.disk.persister = persister
}

// UseDisk surrounds each method of the Persister. It makes the method one step, after which
// any change is on the kit's disk.
func UseDisk() (finish func()) {
	g := sim.Self()
	if g.IsUninterrupted || active == nil || active.disk.persister == nil {
		return func() {}
	}
	sim.Yield()
	g.IsUninterrupted = true
	return func() {
		active.saveChanges()
		g.IsUninterrupted = false
	}
}

func (s *server) saveChanges() {
	d := &s.disk
	state := d.persister.ReadRaftState()
	var snapshot []byte
	if reader, hasSnapshots := d.persister.(interface{ ReadSnapshot() []byte }); hasSnapshots {
		snapshot = reader.ReadSnapshot()
	}
	if bytes.Equal(state, d.saved.State) && bytes.Equal(snapshot, d.saved.Snapshot) {
		return
	}
	d.saved = record{State: bytes.Clone(state), Snapshot: bytes.Clone(snapshot), Commands: s.commands.Texts()}
	s.emit(effect{Type: "rewrite", Records: []record{d.saved}})
}
