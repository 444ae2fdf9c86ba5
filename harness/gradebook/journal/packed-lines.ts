/**
 * Schema 7: the short form in which a journal stores gradings and long lists of students.
 *
 * A grading loses its tests' titles to a shared list, and its long texts to a file in failures/.
 * Its verdicts are compressed, while names and times stay readable.
 * Promises: the journal alone still decides all points. A shard's journal is not packed, because
 * recipes copy that one file between machines.
 * Read next: test-lists.ts; failure-files.ts; journal-lines.ts, which unpacks whatever it reads.
 */
import path from 'node:path';
import {definedFields} from '../../host/json';
import {withoutText} from '../../grade/model/found';
import type {LabFound, ScenarioFound, SubmissionFound} from '../../grade/model/found';
import {compressJson, decompressJson} from './compression';
import {keepFailures} from './failure-files';
import type {GivenEntry, GivenLine} from './given';
import type {FoundLine, JournalLine, Member, PeopleLine, RunLine} from './journal';
import {listTests, testsLineText} from './test-lists';
import {fenced} from './rules-fence';
import type {ListedTest, TestList, TestLists} from './test-lists';

type PackedField =
  'typeErrors' | 'typeErrorQuote' | 'files' | 'sandbox' | 'labFiles' | 'times' | 'labs';

/** A line as the file has it. `unpackedSchema` says by which rules it counts. */
type Packed<Line extends JournalLine, Gone extends keyof Line> = Omit<Line, 'schema' | Gone> & {
  readonly schema: 7;
  readonly unpackedSchema?: Line['schema'];
  readonly packed: string;
};

type PackedFound = Packed<FoundLine, 'found'> & {
  readonly found: Omit<SubmissionFound, PackedField>;
  /** The digest of each lab's list of tests. */
  readonly tests: readonly string[];
};

/** It keeps its schema, so that older kits refuse it. */
type PackedGiven = Omit<GivenLine, 'students'> & {readonly packed: string};

export type PackedLine =
  PackedFound | Packed<RunLine, 'members'> | Packed<PeopleLine, 'members'> | PackedGiven;

type Result = Omit<ScenarioFound, keyof ListedTest>;

interface PackedLab extends Omit<LabFound, 'scenarios'> {
  /** Each entry has a count of consecutive tests, and the result that they share. */
  readonly runs: readonly (readonly [number, Result])[];
}

type Unpacked = Pick<SubmissionFound, PackedField>;

/** A shorter list of students stays readable. */
const PLAIN_MEMBERS_MAX = 100;
const SHARD_FILE = /-\d+-of-\d+\.jsonl$/;

/** A command reads its journal several times, and unpacks each grading once. */
const unpackedByText = new Map<string, Unpacked>();
/** Most students have the same result in most tests, and share one object for it. */
const scenariosByResult = new Map<string, ScenarioFound[]>();
/** Labs without a failure share their whole list, so that it is settled once. */
const labsByResults = new Map<string, readonly ScenarioFound[]>();

export function isShardJournal(file: string): boolean {
  return SHARD_FILE.test(file);
}

/** Turns the lines of one command into text, and writes their failures beside the journal. */
export class LinePacker {
  private readonly writtenLists = new Set<string>();

  constructor(private readonly file: string) {}

  /** The text may begin with lists of tests. */
  text(line: JournalLine): string {
    const hasFile = line.kind === 'found' && line.failures !== undefined;
    if (isShardJournal(this.file) && !hasFile) return `${JSON.stringify(fenced(line))}\n`;
    if (line.kind !== 'found') return `${JSON.stringify(fenced(withPackedMembers(line)))}\n`;
    const lists = line.found.labs.map(({scenarios}) => listTests(scenarios));
    const failures = line.failures ?? keepFailures(path.dirname(this.file), line.found.labs);
    const packed = packFound({...line, ...definedFields({failures})}, lists);
    const newLists = lists.map(list => this.textIfNew(list, line.regradedAt ?? line.at));
    return `${newLists.join('')}${JSON.stringify(packed)}\n`;
  }

  private textIfNew(list: TestList, at: string | undefined): string {
    if (this.writtenLists.has(list.digest)) return '';
    this.writtenLists.add(list.digest);
    return testsLineText(list, at);
  }
}

export function withPackedMembers(line: JournalLine): JournalLine | PackedLine {
  if (line.kind === 'given') {
    const {students = [], ...rest} = line;
    return students.length <= PLAIN_MEMBERS_MAX ? line : {...rest, packed: compressJson(students)};
  }
  if (line.kind !== 'run' && line.kind !== 'people') return line;
  if (line.members.length <= PLAIN_MEMBERS_MAX) return line;
  const {members, ...rest} = line;
  const packed = compressJson(members);
  return {...rest, schema: 7, unpackedSchema: line.schema, packed} as PackedLine;
}

export function isPacked(line: JournalLine | PackedLine): line is PackedLine {
  return (line.schema === 7 || line.kind === 'given') && 'packed' in line;
}

/** @throws Error if the line is damaged, or a list of its tests is missing. */
export function unpackLine(line: PackedLine, lists: TestLists): JournalLine {
  if (line.kind === 'found') return unpackFound(line, lists);
  if (line.kind === 'given') {
    const {packed, ...rest} = line;
    return {...rest, students: decompressJson(packed) as readonly GivenEntry[]};
  }
  const {unpackedSchema, packed, ...rest} = line;
  const members = decompressJson(packed) as readonly Member[];
  return {...rest, schema: unpackedSchema, members} as RunLine | PeopleLine;
}

function packFound(line: FoundLine, lists: readonly TestList[]): PackedFound {
  const {typeErrors, typeErrorQuote, files, sandbox, labFiles, times, labs, ...found} = line.found;
  const packed = compressJson(
    {typeErrors, typeErrorQuote, files, sandbox, labFiles, times, labs: labs.map(packLab)});
  const {kind, schema: unpackedSchema, ...rest} = line;
  const tests = lists.map(({digest}) => digest);
  return {kind, schema: 7, ...definedFields({unpackedSchema}), ...rest, found, tests, packed};
}

function packLab({scenarios, ...lab}: LabFound): PackedLab {
  const runs: [number, Result][] = [];
  let lastText = '';
  for (const scenario of scenarios) {
    const result = resultOf(scenario);
    const text = JSON.stringify(result);
    if (text === lastText) runs.at(-1)![0]++;
    else runs.push([1, result]);
    lastText = text;
  }
  return {...lab, runs};
}

function resultOf(scenario: ScenarioFound): Result {
  const {
    name: _name, part: _part, section: _section, group: _group, title: _title,
    isHidden: _isHidden, weight: _weight, step: _step, stoodIn, ...run
  } = scenario;
  return {...withoutText(run), ...definedFields({stoodIn: stoodIn && withoutText(stoodIn)})};
}

function unpackFound(line: PackedFound, lists: TestLists): FoundLine {
  const {schema: _seven, unpackedSchema: schema, tests, packed, found, ...rest} = line;
  const ownLists = tests.map(digest => lists.get(digest));
  const key = `${tests.join()} ${packed}`;
  let unpacked = unpackedByText.get(key);
  if (unpacked === undefined) {
    const stored = decompressJson(packed) as Omit<Unpacked, 'labs'> & {labs: readonly PackedLab[]};
    unpacked = {...stored, labs: stored.labs.map((lab, n) => unpackLab(lab, ownLists[n]!))};
    unpackedByText.set(key, unpacked);
  }
  return {...rest, ...definedFields({schema}), found: {...found, ...unpacked}};
}

function unpackLab({runs, ...lab}: PackedLab, list: TestList): LabFound {
  const hasFailure = runs.some(([, {verdict}]) => verdict === 'failed');
  if (hasFailure) return {...lab, scenarios: unpackRuns(runs, list)};
  const key = `${list.digest} ${JSON.stringify(runs)}`;
  const scenarios = labsByResults.get(key) ?? unpackRuns(runs, list);
  labsByResults.set(key, scenarios);
  return {...lab, scenarios};
}

function unpackRuns(runs: PackedLab['runs'], list: TestList): readonly ScenarioFound[] {
  const scenarios: ScenarioFound[] = [];
  for (const [count, result] of runs) {
    const shared = result.verdict === 'failed' ? [] : sharedScenarios(list, result);
    const end = scenarios.length + count;
    for (let position = scenarios.length; position < end; position++) {
      scenarios.push(shared[position] ??= {...list.tests[position]!, ...result});
    }
  }
  return scenarios;
}

/** The array has a place for each test of the list, which the caller fills in. */
function sharedScenarios({digest}: TestList, result: Result): ScenarioFound[] {
  const key = `${digest} ${JSON.stringify(result)}`;
  const shared = scenariosByResult.get(key) ?? [];
  scenariosByResult.set(key, shared);
  return shared;
}
