/** Every language reports a log of any usual design at its true indexes, and only its changes. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {StateReports} from '../../../../harness/guests/state-reports';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {STARTERS, needs} from './programs';

/** Each of these servers keeps an unused first entry, and does not say where its log begins. */
const PYTHON = `
import enum, flotilla
class Role(enum.Enum):
    CANDIDATE = 1
class Server:
    def __init__(self, environment):
        self.state, self.voted_for, self.commit_index = Role.CANDIDATE, None, 0
        self.log, self.base = [(0, None)], 0
    def start(self, command):
        self.log.append((1, command))
    def on_timer(self):
        self.log[-1] = (2, "new")
    def receive(self, sender, message):
        self.log = ["no entry", "at all"]
    def snapshot(self, index, data):
        self.log, self.base = self.log[index - self.base:], index
    def get_state(self):
        return {"term": 1, "isLeader": False}
flotilla.serve(Server)
`;
const GO = `package main
import "encoding/json"
const debug = false
type role int
func (role) String() string { return "Candidate" }
type entry struct { term int; command any }
type Raft struct { state role; votedFor string; commitIndex, base int; log []entry; isOdd bool }
func (r *Raft) Start(command string) (int, bool) {
  r.log = append(r.log, entry{1, command})
  return 0, false
}
func (r *Raft) OnTimer() { r.log[len(r.log)-1] = entry{2, "new"} }
func (r *Raft) Receive(string, json.RawMessage) { r.isOdd = true }
func (r *Raft) Snapshot(index int, data string) { r.log, r.base = r.log[index-r.base:], index }
func (r *Raft) GetState() map[string]any {
  state := map[string]any{"term": 1, "isLeader": false}
  if r.isOdd { state["log"] = []string{"no entry", "at all"} }
  return state
}
func main() { Serve(func(*Environment) Server { return &Raft{log: []entry{{}}} }) }
`;

const LONG = 'ü'.repeat(1_000);
const BOOT = {
  type: 'boot', self: 'S1', servers: ['S1'], seed: 1, records: [],
  heartbeatIntervalMs: 50, electionTimeoutMs: 500,
};
const INPUTS = [
  BOOT, {type: 'start', command: 'a'}, {type: 'start', command: LONG},
  {type: 'snapshot', index: 1, data: ''}, {type: 'start', command: 'c'}, {type: 'timer'},
  {type: 'receive', from: 'S2', message: {}},
];
const CHANGES = [
  {from: 1, entries: []},
  {from: 1, entries: [{term: 1, command: 'a'}]},
  {from: 2, entries: [{term: 1, command: LONG.slice(0, 40)}]},
  undefined,
  {from: 3, entries: [{term: 1, command: 'c'}]},
  {from: 3, entries: [{term: 2, command: 'new'}]},
  undefined,
];

describe('a shown state', () => {
  let folder: string;
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-state-')); });
  afterEach(() => removeFolder(folder));

  function expectReports(command: string, ...words: readonly string[]): void {
    const input = INPUTS.map(fields => `${JSON.stringify({id: 1, now: 0, ...fields})}\n`).join('');
    const env = {...process.env, PYTHONUTF8: '1'};
    const output = execFileSync(command, words, {cwd: folder, input, env, encoding: 'utf8'});
    const answers = output.trim().split('\n')
      .map(line => JSON.parse(line) as {log?: object; state: object});
    expect(answers.map(({log}) => log)).to.deep.equal(CHANGES);
    expect(answers[3]!.state).to.deep.equal({
      term: 1, isLeader: false, role: 'candidate', votedFor: null, commitIndex: 0,
      lastIncludedIndex: 1,
    });
  }

  it('is found in the attributes of a Python server', function () {
    needs(this, 'python3', '--version');
    fs.cpSync(path.join(STARTERS, 'python'), folder, {recursive: true});
    fs.writeFileSync(path.join(folder, 'raft.py'), PYTHON);
    expectReports('python3', 'raft.py');
  });

  it('is found in the fields of a Go server', function () {
    needs(this, 'go', 'version');
    fs.cpSync(path.join(STARTERS, 'go'), folder, {recursive: true});
    fs.writeFileSync(path.join(folder, 'raft.go'), GO);
    expectReports('go', 'run', '.');
  });

  it('has the same changes in TypeScript, and ignores a log with holes', () => {
    const reports = new StateReports();
    const log = [{term: 0, command: ''}];
    const edits = [
      () => undefined,
      () => log.push({term: 1, command: 'a'}),
      () => log.push({term: 1, command: LONG}),
      () => {
        reports.noteSnapshotCall();
        log.shift();
      },
      () => log.push({term: 1, command: 'c'}),
      () => log.splice(-1, 1, {term: 2, command: 'new'}),
    ];
    const changes = edits.map(edit => {
      edit();
      return reports.since({log})?.log;
    });
    expect(changes).to.deep.equal(CHANGES.slice(0, -1));
    log.length += 2;
    expect(reports.since({log})).to.equal(undefined);
  });

  it('keeps a list that holds no entries as an ordinary field', () => {
    const odd = {log: ['no entry', 'at all']};
    expect(new StateReports().since(odd)).to.deep.equal({fields: odd, log: undefined});
  });

  it('ends at lastIndex, if the server says it', () => {
    const entries = [{term: 4, command: null}];
    expect(new StateReports().since({log: entries, lastIndex: 8})).to.deep.equal(
      {fields: {lastIncludedIndex: 7, lastIndex: 8}, log: {from: 8, entries}});
  });
});
