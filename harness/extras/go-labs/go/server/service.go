package server

import (
	"encoding/json"
	"fmt"
	"reflect"
	"time"

	"flotilla/codec"
	"flotilla/sim"
)

// snapshotDelayMax limits how long a late service keeps a snapshot to itself.
const snapshotDelayMax = 200 * time.Millisecond

type snapshotTaker interface {
	Snapshot(index int, snapshot []byte)
}

// A conditionalInstaller is a Raft of 2021 or 2022, which is asked before a snapshot counts.
type conditionalInstaller interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

type service struct {
	// snapshotIndex belongs to the latest snapshot that was taken or restored.
	snapshotIndex int
	restoredIndex int
	// dueIndex and dueData are the latest snapshot that the kit has offered.
	dueIndex int
	dueData  string
	// objection is a fault that the labs' tester minds only in a test with snapshots.
	objection string
}

// restoreSavedSnapshot reads the Persister, as the labs' service does.
func (s *server) restoreSavedSnapshot() {
	saved := s.disk.saved.Snapshot
	if snapshot, isValid := codec.ParseSnapshot(saved); isValid {
		s.restore(snapshot.Index, snapshot.State)
	} else if len(saved) > 0 {
		s.noteObjection("saved other bytes as its snapshot than the service gave to Snapshot")
	}
}

// noteObjection fails the server as soon as its test turns out to have snapshots.
func (s *server) noteObjection(fault string) {
	if lab.ChecksSnapshots && s.service.objection == "" {
		s.service.objection = fault
	}
}

func (s *server) startService(applyCh any) {
	s.machine.ServiceStall.Channel = applyCh
	startPunctual(func() {
		for {
			message, isOpen := sim.ReceiveAny(applyCh)
			if !isOpen {
				return
			}
			s.apply(toApplyMsg(message))
			s.takeSnapshot()
			s.machine.ServiceStall.Pass()
		}
	})
}

func (s *server) apply(message ApplyMsg) {
	installer, isAsked := s.raft.(conditionalInstaller)
	if message.SnapshotValid {
		index := message.SnapshotIndex
		if isAsked && !installer.CondInstallSnapshot(message.SnapshotTerm, index, message.Snapshot) {
			return
		}
		s.applySnapshot(index, message.Snapshot)
		return
	}
	if !message.CommandValid {
		return
	}
	if message.CommandIndex == 0 && message.Command == nil {
		s.noteObjection("applied index 0, but in a test with snapshots the labs' tester expects 1 first")
		return
	}
	// With CondInstallSnapshot, commands may be on their way while the service switches.
	if isAsked && 0 < message.CommandIndex && message.CommandIndex <= s.service.restoredIndex {
		return
	}
	command := []byte("null")
	if text, isFromKit := s.commands.Text(reflect.ValueOf(message.Command)); isFromKit {
		command, _ = json.Marshal(text)
	}
	s.emit(effect{Type: "apply", Index: &message.CommandIndex, Command: command})
}

func (s *server) applySnapshot(index int, data []byte) {
	snapshot, isValid := codec.ParseSnapshot(data)
	switch {
	case len(data) == 0:
		s.noteObjection(fmt.Sprintf("sent an empty snapshot on applyCh, with SnapshotIndex %d", index))
	case !isValid:
		s.noteObjection("sent other bytes as a snapshot on applyCh than the service gave to Snapshot")
	case snapshot.Index != index:
		const text = "sent the snapshot of index %d on applyCh with SnapshotIndex %d"
		s.noteObjection(fmt.Sprintf(text, snapshot.Index, index))
	}
	if s.service.objection != "" && (isValid || index > 0) {
		sim.Fail(s.service.objection)
	}
	if index > 0 {
		s.restore(index, snapshot.State)
	}
}

func (s *server) restore(index int, data string) {
	s.service.snapshotIndex = max(s.service.snapshotIndex, index)
	s.service.restoredIndex = index
	s.emit(effect{Type: "restore", Index: &index, Data: &data})
}

// offerSnapshot lets a late service call Snapshot between two reads of applyCh, as the labs'
// tester does. That deadlocks a solution which holds its mutex while it applies.
func (s *server) offerSnapshot(index int, data string) {
	s.service.dueIndex = index
	s.service.dueData = data
	take := func() { startPunctual(s.takeSnapshot) }
	if s.machine.Lateness > 0 {
		sim.SetAlarm(snapshotDelayMax, take)
	} else {
		take()
	}
}

// takeSnapshot never goes back to an earlier index, because the labs' service does not.
func (s *server) takeSnapshot() {
	taker, hasSnapshots := s.raft.(snapshotTaker)
	index := s.service.dueIndex
	if index > 0 && s.service.objection != "" {
		sim.Fail(s.service.objection)
	}
	if hasSnapshots && index > s.service.snapshotIndex {
		s.service.snapshotIndex = index
		taker.Snapshot(index, codec.Snapshot{Index: index, State: s.service.dueData}.Bytes())
	}
}
