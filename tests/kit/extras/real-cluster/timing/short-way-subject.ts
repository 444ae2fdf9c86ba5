/** Gives each test a folder with a subject that has only the steps of the short way. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {writeShortWaySolution} from '../../../feedback/progress/short-way-solution';

export interface ShortWayFolders {
  subject: string;
  /** This folder does not exist yet. */
  data: string;
}

/** The names are known when a test runs. */
export function useShortWaySubject(): Readonly<ShortWayFolders> {
  const folders: ShortWayFolders = {subject: '', data: ''};
  beforeEach(() => {
    const top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-timing-'));
    folders.subject = path.join(top, 'mine');
    folders.data = path.join(top, 'data');
    writeShortWaySolution(folders.subject);
  });
  afterEach(() => removeFolder(path.dirname(folders.subject)));
  return folders;
}

/** The leader of this subject commits an entry as soon as it has it itself. */
export function commitWithoutMajority(subject: string): void {
  replaceFunction(path.join(subject, 'commit.ts'), 'advanceCommitIndex', `
    export function advanceCommitIndex({state}: RaftServer): void {
      if (state.log.lastTerm === state.currentTerm) state.commitIndex = state.log.lastIndex;
    }`);
}

/** Lab 3 allows this. */
export function sendNoConflictFields(subject: string): void {
  replaceFunction(path.join(subject, 'replication.ts'), 'handleAppendEntries', `
    export function handleAppendEntries(server: RaftServer, request: AppendEntriesArguments) {
      const results = formerFunction(server, request);
      if (results === undefined || results.success) return results;
      return {term: results.term, success: false, prevLogIndex: results.prevLogIndex};
    }`);
}

function replaceFunction(file: string, name: string, code: string): void {
  const text = fs.readFileSync(file, 'utf8');
  const renamed = text.replace(`export function ${name}(`, 'function formerFunction(');
  fs.writeFileSync(file, `${renamed}${code}\n`);
}
