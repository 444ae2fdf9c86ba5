/**
 * The record of a unit's runs, as JSON: each test's last verdict, and the code that it ran on.
 *
 * Read next: standing.ts.
 */
import type {NotWrittenYet, ScenarioResult, Verdict} from '../../scenario/outcome';

export type DigestsByFile = Readonly<Record<string, string>>;
/** A key is a file and a function without its class: 'log.ts append'. */
export type DigestsByFunction = Readonly<Record<string, string>>;

/**
 * Runs are numbered across all units, and a later run has a higher number.
 * The fields that hold one are called `order`, because students' saved records use that name.
 */
export type RunNumber = number;

/** The tests have a digest too, under this name. */
export const KIT_TESTS = 'the kit\'s tests';
/** A digest is this many digits of the text's SHA-1. */
export const DIGEST_LENGTH = 12;

export interface TestRecord {
  readonly name: string;
  readonly title: string;
  readonly points: number;
  /** A browser cannot run it. It earns no points there, and does not keep its step open. */
  readonly needsNode?: boolean;
  /** The last run has postponed it, because it needs the skipped lab with this number. */
  readonly postponedForLab?: number | undefined;
  readonly verdict?: Verdict;
  /** True if its failure broke a rule that protects data. */
  readonly canLoseData?: boolean;
  /** The number of the run that gave the verdict. */
  readonly order?: RunNumber;
  readonly waitsFor?: NotWrittenYet | undefined;
  /** The first sentence of its failure. */
  readonly claim?: string | undefined;
  /** The digest of its step's code in that run; see step-code.ts. */
  readonly code?: string | undefined;
  /** The events of all its seeds. Absent if they do not show how long it takes. */
  readonly events?: number | undefined;
  /** An endless loop kept it from running. Its pass on other code then earns nothing. */
  readonly isSkippedAfterLoop?: boolean;
}

/** The site's page cannot parse code, so it reads here what the files meant to the last run. */
export interface SeenCode {
  readonly files: DigestsByFile;
  /** The digests of its steps. There are none if a file could not be parsed. */
  readonly codes: readonly string[];
}

export interface UnitRecord {
  /** The number of the unit's last run. */
  readonly order: RunNumber;
  readonly tests: readonly TestRecord[];
  /** A run's files are kept while it is the newest, or one of its verdicts is kept. */
  readonly filesByOrder: Readonly<Record<RunNumber, DigestsByFile>>;
  readonly hasTypeErrors?: boolean;
  /** These files had the type errors. Records of version 0.12.0 and before do not name them. */
  readonly typeErrorFiles?: readonly string[] | undefined;
  readonly lastSeen?: SeenCode | undefined;
  /** These steps were done at some time before the last run. */
  readonly passedSteps?: readonly number[] | undefined;
  /** These steps were done on the short way, where a postponed test keeps no step open. */
  readonly passedOnShortWay?: readonly number[] | undefined;
  /** The functions of the done steps, as they were in the last run without a failure. */
  readonly passedFunctions?: DigestsByFunction | undefined;
}

export interface UnitRun extends Omit<UnitRecord, 'filesByOrder' | 'passedFunctions'> {
  /** Tests without a result keep their verdicts. */
  readonly results: readonly (ScenarioResult & Pick<TestRecord, 'canLoseData' | 'code'>)[];
  readonly files: DigestsByFile;
  /** The names of the tests that the run has skipped because of an endless loop. */
  readonly skippedAfterLoop?: readonly string[];
}

export function withRun(record: UnitRecord | undefined, run: UnitRun): UnitRecord {
  const {order: runNumber, hasTypeErrors = false, lastSeen, passedSteps} = run;
  const {passedOnShortWay = record?.passedOnShortWay} = run;
  const tests = run.tests.map((test): TestRecord => {
    const result = run.results.find(({name}) => name === test.name);
    if (test.postponedForLab !== undefined) return test;
    if (!result) return keepVerdict(test, record, run);
    const {verdict, canLoseData, code, seedsRun, shown} = result;
    const hasHiddenCost = shown.hasLongLife === true || shown.searches !== undefined;
    return {
      ...test,
      order: runNumber,
      verdict,
      code,
      waitsFor: shown.notWritten,
      claim: shown.failure?.parts.claim,
      events: hasHiddenCost ? undefined : shown.events * seedsRun,
      ...canLoseData && {canLoseData},
    };
  });
  const filesByRun = {...record?.filesByOrder, [runNumber]: run.files};
  const keptRuns = new Set([runNumber, ...tests.map(test => test.order)]);
  // A later unit's run repeats these tests, but not the type check.
  if (record?.hasTypeErrors === true) keptRuns.add(record.order);
  const keptFiles = Object.entries(filesByRun).filter(([key]) => keptRuns.has(Number(key)));
  const filesByOrder = Object.fromEntries(keptFiles);
  const passedFunctions = record?.passedFunctions;
  return {
    order: runNumber, tests, hasTypeErrors, filesByOrder, lastSeen, passedSteps, passedFunctions,
    ...passedOnShortWay && {passedOnShortWay},
  };
}

/** A test stays marked as skipped until it runs, or until the code of its verdict is back. */
function keepVerdict(test: TestRecord, record: UnitRecord | undefined, run: UnitRun): TestRecord {
  const known = record?.tests.find(({name}) => name === test.name);
  const {isSkippedAfterLoop: wasSkipped = false, ...kept} = {...known, ...test};
  if (!wasSkipped && !run.skippedAfterLoop?.includes(test.name)) return kept;
  const isOfThisCode = record !== undefined && kept.verdict !== undefined &&
    listChangesForTest({...record, lastSeen: run.lastSeen}, kept, run.files).length === 0;
  return isOfThisCode ? kept : {...kept, isSkippedAfterLoop: true};
}

/** A unit's steps may run again in a later unit's run, which leaves `order` as it is. */
export function findNewestRun({order, filesByOrder}: UnitRecord): RunNumber {
  return Math.max(order, ...Object.keys(filesByOrder).map(Number));
}

/** Lists the files that have changed since a test ran, unless its step's code is still the same. */
export function listChangesForTest(
  record: UnitRecord, {order, code}: TestRecord, now: DigestsByFile,
): readonly string[] {
  if (code !== undefined && findCodesOfFiles(record, now)?.includes(code)) return [];
  return filesChangedSince(record, order, now);
}

/** Undefined if the record has not seen these files. */
export function findCodesOfFiles(
  {lastSeen}: UnitRecord, files: DigestsByFile,
): readonly string[] | undefined {
  if (lastSeen === undefined || listDifferences(lastSeen.files, files).length > 0) return undefined;
  return lastSeen.codes;
}

/** Lists the files that were edited, added or removed since a run. An unknown run gives none. */
export function filesChangedSince(
  record: UnitRecord, runNumber: RunNumber | undefined, now: DigestsByFile,
): readonly string[] {
  if (runNumber === undefined) return [];
  return listDifferences(record.filesByOrder[runNumber] ?? now, now);
}

function listDifferences(then: DigestsByFile, now: DigestsByFile): readonly string[] {
  return Object.keys({...then, ...now}).filter(file => then[file] !== now[file]);
}
