package tester

// A Persister serves a solution that comes without one. It has the methods of all years.
type Persister struct {
	raftstate []byte
	snapshot  []byte
}

func MakePersister() *Persister { return new(Persister) }

func (p *Persister) Copy() *Persister       { return &Persister{p.raftstate, p.snapshot} }
func (p *Persister) Checkpoint() *Persister { return p.Copy() }

func (p *Persister) Save(state, snapshot []byte) {
	p.raftstate = append([]byte{}, state...)
	p.snapshot = append([]byte{}, snapshot...)
}

func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }
func (p *Persister) SaveRaftState(state []byte)                  { p.Save(state, p.snapshot) }
func (p *Persister) SaveSnapshot(snapshot []byte)                { p.Save(p.raftstate, snapshot) }

func (p *Persister) ReadRaftState() []byte { return append([]byte{}, p.raftstate...) }
func (p *Persister) ReadSnapshot() []byte  { return append([]byte{}, p.snapshot...) }
func (p *Persister) RaftStateSize() int    { return len(p.raftstate) }
func (p *Persister) SnapshotSize() int     { return len(p.snapshot) }
