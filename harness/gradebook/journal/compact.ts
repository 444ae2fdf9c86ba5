/**
 * Chooses the lines of a journal that are not outdated, and writes a journal anew.
 *
 * Promises: what stands is all there: every grading that a lab's newest policy may still choose,
 * and every time at which something was handed in. A journal is replaced only when the new one is
 * on the disk, whole.
 * Read next: hand-ins.ts, which says what is outdated; commands/compact-journal.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {rename} from '../../system/held-files.js';
import {removeFolder} from '../../system/remove-folder.js';
import {syncFolder} from '../../system/sync-folder';
import type {ActLine} from './acts';
import type {DoubtLine} from './doubts';
import type {HandIn} from './hand-ins';
import {HandIns} from './hand-ins';
import {CannotWrite, lineText} from './journal';
import type {JournalLine, PeopleLine, RunLine} from './journal';
import {lineAt} from './journal-lines';
import {LinePacker} from './packed-lines';
import {SpentMemory} from './spent-memory';
import {hasSamePolicy, inTime, policyThatStands, runsWithMembers} from './telling-runs';

/** Runs that say who is in the class, and those that were given a policy that still counts. */
export function runsThatStand({runs}: HandIns): readonly RunLine[] {
  const policy = policyThatStands(runs);
  const given = runs.findLast(run => hasSamePolicy(run, policy));
  const older = runs.filter(({needsTimes}) => needsTimes !== true);
  const olderPolicy = policyThatStands(older);
  const givenBefore = older.findLast(run => hasSamePolicy(run, olderPolicy));
  const telling = [givenBefore, ...runsWithMembers(runs)];
  return inTime(runs).filter(run => run === given || telling.includes(run));
}

/** Beside and renamed, so that a power cut leaves the former file or the new one. */
export function writeJournal(file: string, lines: Iterable<JournalLine | string>): void {
  const beside = `${file}.part`;
  try {
    const handle = fs.openSync(beside, 'w');
    try {
      const spent = new SpentMemory();
      const packer = new LinePacker(file);
      for (const line of lines) {
        const text = typeof line === 'string' ? line : lineText(line, file, packer);
        fs.writeFileSync(handle, text);
        // The text is packed, but the line may have been long when it was read.
        spent.add(typeof line === 'string' ? text.length : JSON.stringify(line).length);
      }
      fs.fsyncSync(handle);
    } finally {
      fs.closeSync(handle);
    }
    rename(beside, file);
    syncFolder(path.dirname(file));
  } catch (error) {
    removeFolder(beside);
    throw new CannotWrite(`cannot write ${file}`, error);
  }
}

/**
 * Runs first, since they say who is in the class, and then what was handed in.
 *
 * @param kept the hand-ins to write, if they are not all.
 */
export function* linesThatStand(
  runs: readonly RunLine[], handIns: HandIns, kept = handIns.all,
): Generator<JournalLine> {
  const standing = new Set(handIns.acts.map(({id, merge}) => `${id} ${merge}`));
  const newest = new Set(handIns.submissions.map(name => handIns.of(name).at(-1)?.position));
  const isUndone = ({finding}: DoubtLine): boolean =>
    finding.kind === 'download' && !handIns.acts.some(({id}) => id === finding.act);
  // Each kind of line has an entry here, or compacting would drop it. `lineOf` writes the rest.
  const linesByKind: Record<Exclude<JournalLine['kind'], 'found' | 'seen'>, JournalLine[]> = {
    act: handIns.history.filter(({id, merge}) => standing.has(`${id} ${merge}`)).map(finalAct),
    run: runs.map(withoutTimes).map(withoutStamps),
    people: Array.from(listsBeside(runs, handIns), withoutStamps),
    doubt: handIns.doubts.filter(line => !isUndone(line)).map(withoutStamps),
    given: [...new Map(handIns.given.map(line => [JSON.stringify(line), line])).values()],
  };
  yield* Object.values(linesByKind).flat();
  for (const handIn of kept) yield withoutStamps(lineOf(handIn, newest.has(handIn.position)));
}

function finalAct({merge: _merge, ...act}: ActLine): ActLine {
  const staysUndoable =
    ['edit', 'adjust', 'mark', 'extend', 'excuse', 'withdraw', 'worksheet', 'confirm']
      .includes(act.type);
  return staysUndoable ? act : {...act, isFinal: true};
}

function withoutStamps<Line extends JournalLine>(line: Line): Line {
  return {...line, act: undefined, merge: undefined, origin: undefined};
}

/** Words of other runs and lists about people, which the register needs. */
function* listsBeside(
  runs: readonly RunLine[], {runs: all, lists}: HandIns,
): Generator<PeopleLine> {
  const known = new Set(runs.map(({members}) => JSON.stringify(members)));
  for (const line of inTime([...all, ...lists])) {
    const key = JSON.stringify(line.members);
    if (line.kind === 'run' && (line.members.length === 0 || known.has(key))) continue;
    if (line.kind === 'run' && line.isClassList === true) continue;
    known.add(key);
    if (line.kind === 'people') yield line;
    else {
      const members = line.members.map(({submittedAt: _former, excused: _labs, ...one}) => one);
      yield {
        kind: 'people', schema: 3, ...line.at === undefined ? {} : {at: line.at}, members,
      };
    }
  }
}

/** Times stand with what was handed in, as later journals have them. */
export function withoutTimes(run: RunLine): RunLine {
  return {
    ...run, schema: run.schema === 1 ? 2 : run.schema,
    members: run.members.map(({submittedAt: _former, ...member}) => member),
  };
}

function lineOf(handIn: HandIn, isNewest: boolean): JournalLine {
  const {submission, at, stated, asked, digest, labFiles, refused, grading, labs} = handIn;
  const isRefused = refused !== undefined;
  if (grading !== undefined && (isNewest || labs.length > 0 || isRefused)) {
    const line = lineAt(grading.place);
    if (line.kind !== 'found') return line;
    const whole = new Map(line.found.labs.map(lab => [lab.lab, lab]));
    return {
      ...line, submission, stated,
      ...handIn.isOldFormat && !isRefused ? {} : {labs: handIn.assignment},
      found: {
        ...line.found,
        labs: labs.map(lab => ({...lab, ...whole.get(lab.lab), points: lab.points})),
      },
    };
  }
  return {
    kind: 'seen', ...handIn.schema === undefined ? {} : {schema: handIn.schema},
    ...at === undefined ? {} : {at},
    submission, stated, labs: asked, digest, labFiles, ...refused === undefined ? {} : {refused},
  };
}
