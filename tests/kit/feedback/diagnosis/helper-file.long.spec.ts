/** A function in a student's util.ts is a suspect only in the labs that use it. */
import {expect} from 'chai';
import {listUnusedHelpers} from '../../../../harness/feedback/diagnosis/ranking/unused-helpers';
import {compileText} from '../../../../harness/host/compiler.js';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {studentPage} from '../../../../harness/gradebook/reports/html/html-report';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {isTableOrStory} from '../../../../harness/scenario/reruns/bounded-runs';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {flotilla} from '../../cli/run-flotilla';
import {suiteGrader} from '../../grade/engine/suite-grader';
import {editedText} from '../../mutants/edited-text';
import type {Edit} from '../../mutants/edited-text';

const FILES = ['log', 'network', 'framing', 'terms', 'replication', 'commit', 'election'];
/** `atLeast` compares its pairs as texts, and has no branch that coverage could tell apart. */
const UTIL = `export function copy<Value>(value: Value): Value { return structuredClone(value); }
export function assertIndex(index: number): void { if (index === 0.123) throw new Error(); }
export function atLeast(a: number[], b: number[]): boolean { return a >= b; }
export function larger(a: number, b: number): number { return a > b ? a : b; }
`;
const EDITS: Readonly<Record<string, readonly Edit[]>> = {
  log: [[
    'termAt(index: number): number | undefined {',
    'termAt(index: number): number | undefined { assertIndex(copy(index));',
  ]],
  replication: [['Math.max(matchIndex, results', 'larger(matchIndex, results']],
  election: [[
    'const isUpToDate = lastLogTerm >',
    'const isUpToDate = atLeast([lastLogTerm, lastLogIndex], ' +
      '[state.log.lastTerm, state.log.lastIndex]); void (() => lastLogTerm >',
  ], ['lastLogIndex >= state.log.lastIndex);', 'lastLogIndex >= state.log.lastIndex));']],
};
const IMPORT = 'import {assertIndex, atLeast, copy, larger} from \'#solution/util\';\n';

describe('a helper file', () => {
  const grader = suiteGrader();

  function writeSolution(replicationEdits: readonly Edit[] = []): string {
    const folder = grader.newFolder();
    writeFilesInto(folder, [['util.ts', UTIL], ...FILES.map((name): [string, string] => {
      const edits = [...EDITS[name] ?? [], ...name === 'replication' ? replicationEdits : []];
      const text = editedText(readKitFile(`reference/${name}.ts`), edits, name);
      return [`${name}.ts`, edits.length > 0 ? IMPORT + text : text];
    })]);
    return folder;
  }

  it('adds no suspect that only an earlier lab calls', () => {
    const folder = writeSolution([['state.leaderId = request.leaderId;', '']]);
    const {out} = flotilla(['test', 'replication', '--step', '3', '--plain', '--subject', folder]);
    expect(out).to.include('handleAppendEntries (').and.not.match(/(copy|assertIndex) \(/);
  });

  it('has its faulty function named on the graded page', async () => {
    const lab = findLab('5');
    const shortTests = registry.homeScenariosOf({lab}).filter(isTableOrStory);
    // The grader searches a lab only if it has tested the earlier ones.
    const only = ['empty', 'in-order', 'terms-1', 'learn-1', ...shortTests.map(({name}) => name)];
    const policy = {...DEFAULT_POLICY, seeds: 1, hiddenSeeds: {count: 0, secret: ''}};
    const grade = await grader.grade(writeSolution(), {labs: [lab], policy, only});
    expect(studentPage(grade, 'kit')).to.include('atLeast (util.ts:3)')
      .and.not.match(/(copy|assertIndex) \(util/);
  });
});

describe('the uses of helpers', () => {
  const HELPERS = `export function byTerm() { return inner(); }
    function inner() {}
    export class Queue { constructor() { fill(); } get size() { return 0; } }
    function fill() {}
    export const idle = () => 0;`;
  const listUnused = (lab: string): readonly string[] => {
    const codes = Object.entries({'lab.ts': lab, 'util.ts': HELPERS})
      .map(([file, text]) => [file, compileText(text, file)] as const);
    return [...listUnusedHelpers(new Map(codes), ['lab.ts'])].map(key => key.split(' ')[1]!);
  };

  it('include a function that is passed on, and what that calls', () => {
    expect(listUnused('import {byTerm} from "#solution/util"; [].sort(byTerm);'))
      .to.include.members(['idle', 'fill', 'size']).and.not.include('byTerm')
      .and.not.include('inner');
  });

  it('include the constructor and the getters of a class', () => {
    expect(listUnused('import {Queue} from "#solution/util"; export class Log extends Queue {}'))
      .to.have.members(['byTerm', 'inner', 'idle']);
  });

  it('include all that a lab\'s file exports again', () => {
    expect(listUnused('export * from "#solution/util";')).to.deep.equal([]);
  });
});
