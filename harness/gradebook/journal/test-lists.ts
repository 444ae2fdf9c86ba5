/**
 * The lists of a lab's tests, which a journal stores once per run and not once per submission.
 *
 * A list is a line of its own, and gradings name it by its digest. It says nothing about any
 * student, so it belongs to no act, and `forget` need not filter it.
 * Promises: a list counts wherever it stands in the file. Each command that adds gradings writes
 * their lists again, so its lines survive any merge in git.
 * Read next: packed-lines.ts.
 */
import crypto from 'node:crypto';
import {definedFields} from '../../host/json';
import type {RunFound, ScenarioFound} from '../../grade/model/found';
import {compressJson, decompressJson} from './compression';

export type ListedTest = Omit<ScenarioFound, keyof RunFound | 'stoodIn'>;

export interface TestList {
  readonly digest: string;
  readonly tests: readonly ListedTest[];
}

interface TestsLine {
  readonly kind: 'tests';
  readonly schema: 7;
  readonly digest: string;
  /** The time of the next grading. It keeps git from interleaving the runs of two clones. */
  readonly at?: string | undefined;
  readonly packed: string;
}

const TESTS_START = Buffer.from('{"kind":"tests","schema":7,');
const DIGEST_LENGTH = 12;

export function isTestsLine(text: Buffer): boolean {
  return text.subarray(0, TESTS_START.length).equals(TESTS_START);
}

export function listTests(scenarios: readonly ScenarioFound[]): TestList {
  const tests = scenarios.map(({name, part, section, group, title, isHidden, weight, step}) => ({
    name, ...definedFields({part}), section, group, title, isHidden, weight,
    ...definedFields({step}),
  }));
  return {digest: digestOfTests(tests), tests};
}

export function testsLineText({digest, tests}: TestList, at: string | undefined): string {
  const line: TestsLine = {kind: 'tests', schema: 7, digest, at, packed: compressJson(tests)};
  return `${JSON.stringify(line)}\n`;
}

/** The lists of one journal. They are read when the first one is needed. */
export class TestLists {
  private byDigest: ReadonlyMap<string, TestList> | undefined;

  constructor(private readonly readTexts: () => Iterable<Buffer>) {}

  /** @throws Error if the journal has no sound line with this list. */
  get(digest: string): TestList {
    this.byDigest ??= this.read();
    const list = this.byDigest.get(digest);
    if (list === undefined) throw new Error(`the list of tests ${digest} is missing`);
    return list;
  }

  private read(): ReadonlyMap<string, TestList> {
    const lists = new Map<string, TestList>();
    for (const text of this.readTexts()) {
      if (!isTestsLine(text)) continue;
      try {
        const {digest, packed} = JSON.parse(String(text)) as TestsLine;
        if (lists.has(digest)) continue;
        const tests = decompressJson(packed) as readonly ListedTest[];
        if (digestOfTests(tests) === digest) lists.set(digest, {digest, tests});
      } catch {
        // Another line may have the list. If none has, its gradings are reported as damaged.
      }
    }
    return lists;
  }
}

function digestOfTests(tests: readonly ListedTest[]): string {
  return crypto.hash('sha256', JSON.stringify(tests)).slice(0, DIGEST_LENGTH);
}
