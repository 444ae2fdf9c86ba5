/** Checkouts of the Go labs for tests, and a Go that can build them. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {GO_LABS} from '../../../harness/programs/languages';
import {isNewer, versionIn} from '../../../harness/programs/versions';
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
