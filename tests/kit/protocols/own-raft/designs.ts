/**
 * Correct servers for lab 12 that differ from the reference: other designs, and other habits.
 *
 * Read next: fairness.long.spec.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../../harness/host/folders.js';
import {root} from '../../../../harness/host/register.js';
import type {Subject} from '../../../../harness/scenario/subject';
import {writeSharedFile} from '../../../../harness/system/cache-file.js';
import {editedText} from '../../mutants/edited-text';

export type Edit = readonly [find: string, replace: string];

export const FILE = 'own-raft/raft.ts';
const REFERENCE = fs.readFileSync(path.join(root, 'reference', FILE), 'utf8');
const RECEIVE = '  receive(from: ServerId, message: Message): void {';
const CREATE = 'export function createServer(environment: Environment): Server {';

export function edited(text: string, ...edits: readonly Edit[]): string {
  return editedText(text, edits, 'an edit does not fit its design');
}

export function subjectFrom(text: string): Subject {
  const digest = crypto.createHash('sha256').update(text).digest('hex').slice(0, 16);
  const file = path.join(buildFolder, 'mutants', `12-${digest}`, FILE);
  writeSharedFile(file, text);
  return {name: 'skeleton', folder: path.join(root, 'reference'), overlay: {[FILE]: file}};
}

function fixture(name: string): string {
  return fs.readFileSync(path.join(__dirname, 'fixtures/designs', name), 'utf8');
}

export function withTiming(timing: object): string {
  return `${REFERENCE}\nexport const chosenTiming = ${JSON.stringify(timing)};\n`;
}

function appliesAfter(delayMs: number): string {
  return edited(REFERENCE, [CREATE, `${CREATE}
  const {apply, restore} = environment;
  environment = {
    ...environment,
    apply: (index, command) => { setTimeout(() => apply(index, command), ${delayMs}); },
    restore: (index, data) => { setTimeout(() => restore(index, data), ${delayMs}); },
  };`]);
}

export const DESIGNS = {
  'empty-entry': REFERENCE,
  // It has no empty entry, and syncs and sends a millisecond after an input.
  'group-commit': edited(REFERENCE,
    ['    this.appendAndReplicate(null);', '    this.sendHeartbeats();'],
    ['  private finishInput(): void {', `  private finishInput(): void {
    this.flushTimer ??= setTimeout(() => this.flush(), 1);
  }

  private flushTimer: ReturnType<typeof setTimeout> | undefined;

  private flush(): void {
    this.flushTimer = undefined;`]),
  'remote-calls': fixture('remote-calls.ts'),
  // No test or seed was chosen with the mutants of this one.
  'pipelined': fixture('pipelined.ts'),
};

export const HABITS = {
  'ignores late votes': edited(REFERENCE, [RECEIVE, `${RECEIVE}
    if (message.type === 'Vote' && this.getState().isLeader) return;`]),
  'applies 10 ms later': appliesAfter(10),
  'applies 100 ms later': appliesAfter(100),
  'applies 400 ms later': appliesAfter(400),
  'handles messages 10 ms later': edited(REFERENCE, [RECEIVE, `${RECEIVE}
    setTimeout(() => this.handle(from, message), 10);
  }

  private handle(from: ServerId, message: Message): void {`]),
  'has short timeouts': withTiming({heartbeatIntervalMs: 100, electionTimeoutMs: 150}),
  'has long timeouts': withTiming({heartbeatIntervalMs: 150, electionTimeoutMs: 2_000}),
  'stands soon after a boot': edited(REFERENCE, [
    '    this.resetElectionTimer();\n    this.finishInput();',
    '    this.setTimer(environment.electionTimeoutMs * Math.random() / 2);\nthis.finishInput();',
  ]),
};
