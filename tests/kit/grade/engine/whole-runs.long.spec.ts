/** A score comes from one whole run, and a stand-in keeps what a student has added to a class. */
import {expect} from 'chai';
import {withUsedLabs} from '../../../../harness/grade/engine/stand-ins';
import type {LabGrade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {findLab} from '../../../../harness/scenario/labs';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {editedText} from '../../mutants/edited-text';
import {suiteGrader} from './suite-grader';

type Edit = readonly [file: string, find: string, replacement: string];

const ONE_SEED = {...DEFAULT_POLICY, seeds: 1, hiddenSeeds: {count: 0, secret: ''}};
const LOG_CLASS = 'export class RaftLog implements Log {';
const BELOW_CLASS = 'function checkIndex(';
const TIMING_CLASS = 'export class Timing implements TimingRules {';
const LEARNING = 'state.commitIndex = Math.max(';
const FORGETFUL_LOG: Edit = ['log.ts', 'this.entries.push(frozenCopy(entry));', ''];
const SIZE = 'size() { return this.lastIndex; }';

type Additions = Readonly<Record<string, {
  readonly members?: string;
  /** Her lab 4 throws unless this is true. */
  readonly use?: string;
  readonly head?: string;
  readonly below?: string;
}>>;

const KEPT: Additions = {
  'a method of a base class': {
    head: `class Base { ${SIZE} }\nexport class RaftLog extends Base {`,
  },
  'a method that is assigned to the prototype': {
    below: `(RaftLog.prototype as any).size = function ${SIZE};`,
  },
  'a method that a merged interface declares': {
    below: `export interface RaftLog { size(): number }
      Object.assign(RaftLog.prototype, {${SIZE}});`,
  },
  'her toJSON and toString': {
    members: 'toJSON() { return this.lastIndex; } toString() { return "log"; }',
    use: 'JSON.stringify(log) === String(log.toJSON()) && String(log) === "log"',
  },
  'prints of a log whose added methods use her own field': {
    members: `toJSON() { return this.entries; }
      toString() { return this.all().join(); }
      all() { return this.entries; }
      get length() { return this.entries.length; }
      *[Symbol.iterator]() { yield* this.entries; }`,
    use: 'console.log(log, String(log), JSON.stringify(state.log)) ?? true',
  },
  'a field that her later lab sets first': {
    members: 'saved = 0;', use: '(log.saved = 3) === log.saved',
  },
};

const LOST: Additions = {
  'a method that uses her own field': {members: 'size() { return this.entries.length; }'},
  'a method that uses a #field': {members: '#size = 1; size() { return this.#size; }'},
  'an overloaded method that uses a #field': {
    members: '#size = 1; size(): number; size(from = 0) { return this.#size - from; }',
  },
  'a method in a file that does not compile': {members: 'size() { return = 1; }'},
  'an arrow function in a field': {members: 'size = () => this.lastIndex;'},
  'a toJSON that she calls': {members: 'toJSON() { return this.entries; }', use: 'log.toJSON()'},
  'a field that her later lab overwrites': {use: '(log.entries = []).length === log.lastIndex'},
};

describe('a run on stand-ins', () => {
  const grader = suiteGrader();

  async function grade(number: number, edits: readonly Edit[], only: string[]): Promise<LabGrade> {
    const labs = [findLab(String(number))];
    const folder = grader.newFolder();
    for (const {file} of withUsedLabs(labs).flatMap(({files}) => files)) {
      const pairs = edits.filter(([name]) => name === file).map(([, ...pair]) => pair);
      writeFilesInto(folder, [[file, editedText(readKitFile(`reference/${file}`), pairs, file)]]);
    }
    const options = {labs, policy: ONE_SEED, only, skips: ['fix first']} as const;
    return (await grader.grade(folder, options)).labs[0]!;
  }

  function gradeWithMembers(
    members: string, use: string, {head = LOG_CLASS, below = ''} = {},
  ): Promise<LabGrade> {
    return grade(4, [
      FORGETFUL_LOG,
      ['log.ts', LOG_CLASS, `const twice = (n: number) => 2 * n;\n${head}\n${members}`],
      ['log.ts', BELOW_CLASS, `${below}\n${BELOW_CLASS}`],
      ['commit.ts', LEARNING, `const log: any = state.log;
        if (!(${use})) throw new Error('wrong');
        ${LEARNING}`],
    ], ['append', 'learn-2']);
  }

  it('finds a mistake that the earlier lab\'s mistake hides', async () => {
    const lab = await grade(4, [
      ['log.ts', 'if (added.length === 0) return true;', ''],
      ['commit.ts', 'min(leaderCommit, lastNewIndex)', 'min(leaderCommit, state.log.lastIndex)'],
    ], ['late-2', 'learn-7', 'learn-12', 'learn-13']);
    expect(lab.counted).to.equal('stand-ins');
    expect(lab.scenarios.find(({name}) => name === 'learn-7'))
      .to.include({verdict: 'failed', points: 0, isMasked: true});
  });

  it('keeps added methods, accessors, static members and an iterator', async () => {
    const lab = await gradeWithMembers(`
      static readonly FIRST = 1;
      note?: string;
      get next() { return this.lastIndex + RaftLog.FIRST; }
      doubled() { return this.double(this.next); }
      private double(n: number) { return twice(n); }
      *[Symbol.iterator]() { yield* this.entriesFrom(1); }`,
    `log.doubled() === 2 * log.lastIndex + 2 && [...log].length === log.lastIndex &&
      log.constructor.FIRST === 1 && (log.note ??= 'a') === log.note`);
    expect(lab).to.include({counted: 'stand-ins', ownPoints: 0});
    expect(lab.scenarios.map(({verdict}) => verdict)).to.deep.equal(['passed']);
  });

  it('lets an added method use the skeleton\'s protected field', async () => {
    const lab = await grade(7, [
      ['timing.ts', TIMING_CLASS, `${TIMING_CLASS}
        broken = JSON.parse('');
        whose() { return this.server.self; }`],
      ['persistence.ts', 'export class Persistence', `import {Timing} from '#solution/timing';
        new Timing({self: 'S1'}).whose().toLowerCase();
        export class Persistence`],
    ], ['first-timeout', 'restored-1']);
    expect(lab).to.include({counted: 'stand-ins', ownPoints: 0});
    expect(lab.scenarios.map(({verdict}) => verdict)).to.deep.equal(['passed']);
  });

  for (const [what, {members = '', use = 'log.size() === log.lastIndex', ...around}] of
    Object.entries(KEPT)) {
    it(`passes with ${what}`, async () => {
      const lab = await gradeWithMembers(members, use, around);
      expect(lab.scenarios.map(({verdict}) => verdict)).to.deep.equal(['passed']);
      expect(lab).to.include({counted: 'stand-ins', ownPoints: 0});
    });
  }

  for (const [what, {members = '', use = 'log.size() >= 0'}] of Object.entries(LOST)) {
    it(`says that it lacks ${what}`, async () => {
      const lab = await gradeWithMembers(members, use);
      expect(lab.scenarios[0]?.reason).to.include('needs a method or field that you added');
    });
  }
});
