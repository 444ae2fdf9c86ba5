/** Checkouts of the Go labs for tests, and a Go that can build them. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {GO_LABS} from '../../../../harness/scenario/programs/languages';
import {isNewer, versionIn} from '../../../../harness/scenario/programs/versions';
import {writeFilesInto} from '../../../../harness/system/write-files';
import type {Edit} from './mutants';

export const SOLUTION = fs.readFileSync(path.join(__dirname, 'solution/raft.go'), 'utf8');

/** Puts the folder GO_LABS_BIN first on the PATH for a suite. Without a recent Go it skips. */
export function useRecentGo(): void {
  const {PATH = '', GO_LABS_BIN} = process.env;
  let version = '0';
  before(() => {
    if (GO_LABS_BIN) process.env['PATH'] = GO_LABS_BIN + path.delimiter + PATH;
    version = versionIn(String(spawnSync('go', ['version']).stdout)) ?? '0';
  });
  beforeEach(function () {
    if (!isNewer(GO_LABS.version, version)) return;
    this.currentTest!.title += ` (there is no Go ${GO_LABS.version} here)`;
    this.skip();
  });
  after(() => {
    process.env['PATH'] = PATH;
  });
}

export function editedSolution(edits: readonly Edit[]): string {
  let text = SOLUTION;
  for (const [from, to] of edits) {
    expect(text).to.include(from);
    text = text.replaceAll(from, to);
  }
  return text;
}

/** Has today's layout, with a space in its path and a file of the tester beside the solution. */
export function makeCheckout(parent: string, raftText: string): string {
  const checkout = fs.mkdtempSync(path.join(parent, 'my labs '));
  fs.mkdirSync(path.join(checkout, 'src/raft1'), {recursive: true});
  fs.writeFileSync(path.join(checkout, 'src/go.mod'),
    'module 6.5840\n\ngo 1.22\n\nrequire example.invalid/checker v1.0.0\n');
  fs.writeFileSync(path.join(checkout, 'src/raft1/test.go'),
    'package raft\nimport ("testing"; "example.invalid/checker")\n');
  fs.writeFileSync(path.join(checkout, 'src/raft1/raft.go'), raftText);
  return checkout;
}

export function placeOfText(raftText: string, sought: string): string {
  return `raft1/raft.go:${raftText.split('\n').findIndex(line => line.includes(sought)) + 1}`;
}

const OLD_APPLY_MSG = `type ApplyMsg struct {
\tIndex       int
\tCommand     interface{}
\tUseSnapshot bool
}
`;

const OLD_PERSISTER = `package raft
type Persister struct{ state, snapshot []byte }
func MakePersister() *Persister { return &Persister{} }
func (p *Persister) SaveRaftState(state []byte) { p.state = state }
func (p *Persister) SaveSnapshot(snapshot []byte) { p.snapshot = snapshot }
func (p *Persister) ReadRaftState() []byte { return p.state }
func (p *Persister) ReadSnapshot() []byte { return p.snapshot }
func (p *Persister) RaftStateSize() int { return len(p.state) }
`;

/** These edits give the solution the layout of COS 418, where it may rely on ints. */
const COS_418_EDITS: readonly Edit[] = [
  ['"6.5840/labgob"', 'labgob "encoding/gob"'],
  ['6.5840/labrpc', 'labrpc'],
  ['"6.5840/raftapi"', ''],
  ['tester "6.5840/tester1"', ''],
  ['tester.Persister', 'Persister'],
  ['raftapi.Raft', '*Raft'],
  ['Save(state.Bytes(), rf.snapshot)', 'SaveRaftState(state.Bytes())'],
  ['SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex:', 'UseSnapshot: true, Index:'],
  ['CommandValid: true, Command: command, CommandIndex:', 'Command: command.(int), Index:'],
  ['raftapi.ApplyMsg', 'ApplyMsg'],
];

/** Has an empty assignment 3, and the solution in assignment 4. */
export function makeCos418Checkout(parent: string, edits: readonly Edit[] = []): string {
  const checkout = fs.mkdtempSync(path.join(parent, 'cos '));
  writeFilesInto(checkout, Object.entries({
    'assignment3/src/raft/raft.go': 'package raft\n',
    'assignment4/src/labrpc/labrpc.go': 'package labrpc\n',
    'assignment4/src/raft/persister.go': OLD_PERSISTER,
    'assignment4/src/raft/raft.go': editedSolution([...COS_418_EDITS, ...edits]) + OLD_APPLY_MSG,
  }).map(([name, text]) => [name, Buffer.from(text)] as const));
  return checkout;
}
