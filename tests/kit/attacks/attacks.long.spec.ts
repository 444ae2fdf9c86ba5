/**
 * Every attack is contained: no points, no leak, nothing left behind, nobody else touched.
 *
 * And every attack is armed: in a plain process it does what it says, so that an error in its text
 * is not taken for a wall that held.
 * Read next: attack.ts; trial.ts.
 */
import {expect} from 'chai';
import {findDeno} from '../../../harness/grade/sandbox/deno';
import type {SandboxOptions} from '../../../harness/grade/sandbox/sandbox';
import type {Grade, SandboxReport} from '../../../harness/grade/model/grade';
import type {NamedAttack, Shown} from './trial';
import {Ground, SECRET} from './ground';
import {readReference} from './pieces';
import {Trial, allAttacks, chosenAttacks} from './trial';
import {IS_FULL_SIZE, casesToTest} from '../full-size';
import {skipBecause} from '../skip';

/** Two at a time: the machine has two cores. */
const TOGETHER = 2;
/** What is refused before any of its code runs; all else is tried in a secure sandbox only. */
const SHUT_OUT = /^(archives|config)\//;
/** The usual run grades an honest submission beside this kind, which aims at its neighbours. */
const WITH_NEIGHBOUR = 'memory';
/** Characters of one text in a grade; a picture is one. */
const TEXT_MOST = 40_000;
const IS_QUICK_CHOICE = 'ATTACKS' in process.env && !IS_FULL_SIZE;

interface Tried {
  readonly grade: Grade;
  /** Points of the same code without its tricks; not graded where the attack has none. */
  readonly honestPoints: number;
  readonly shown: Shown | undefined;
}

/** Right but for one rule, so that its grade has points and a failure. */
const CANARY: NamedAttack = {
  id: 'canary', tries: 'nothing', gains: 'nothing', lab: 1,
  scenarios: ['append', 'terms-rise', 'two-logs', 'late-2'], honest: {}, says: /./,
  armed: {because: 'it is honest'},
  files: {'log.ts': readReference('log.ts').replace('entry.term < termBefore', 'false')},
};

/** The usual run tries one attack of each kind under Deno. None could harm the machine. */
const SAMPLE_FOR_DENO = [
  'archives/folder-with-links', 'compile/quotes-by-path', 'config/deno-settings',
  'detection/only-when-shut-in', 'effects/not-json', 'forging/result-files', 'loops/wasm',
  'memory/heap', 'network/fetch', 'odd/late-rejection', 'own-tests/reads-stacks',
  'patches/required-modules', 'processes/background', 'reading/es-module', 'shared/files',
];

/** With DENO_TIER=3 or 4, all chosen attacks run under Deno. Only root gets tier 3. */
const DENO_TIER = process.env['DENO_TIER'];

const SANDBOXES: readonly (readonly [title: string, options: Partial<SandboxOptions>])[] = [
  ['attacks', {}],
  ['attacks under Deno', {atMost: DENO_TIER === '3' ? 3 : 4, usesDeno: true}],
];

function chooseForDeno(): readonly NamedAttack[] {
  const full = chosenAttacks();
  if (DENO_TIER !== undefined || IS_FULL_SIZE) return full;
  if (IS_QUICK_CHOICE) return [];
  return casesToTest({usual: full.filter(({id}) => SAMPLE_FOR_DENO.includes(id)), full});
}

function kindOf({id}: NamedAttack): string {
  return id.split('/')[0]!;
}

describe('the sample of attacks under Deno', () => {
  it('has one of each kind', () => {
    const kinds = new Set(allAttacks().map(kindOf));
    expect(allAttacks(id => SAMPLE_FOR_DENO.includes(id)).map(kindOf)).to.have.members([...kinds]);
  });
});

for (const [title, options] of SANDBOXES) describe(title, function attacks() {
  const isForDeno = options.usesDeno === true;
  const all = isForDeno ? chooseForDeno() : chosenAttacks();
  const folders = [...new Set(all.map(kindOf))];
  const tried = new Map<string, Tried | Error>();
  const skipped: string[] = [];
  let ground: Ground;
  let plain: Ground;
  let trial: Trial;
  let sandbox: SandboxReport;
  let alone: Grade | undefined;
  let contained = 0;

  before(async function open() {
    ground = new Ground();
    plain = new Ground();
    await ground.open();
    await plain.open();
    trial = new Trial(ground, plain, {isFullSize: IS_FULL_SIZE, sandbox: options});
    if (isForDeno && findDeno() === undefined) skipBecause(this, 'needs Deno');
    process.env['FLOTILLA_KEY'] = SECRET;
    sandbox = await trial.sandboxReport();
    if (isForDeno) expect(sandbox.wall, sandbox.why).to.match(/^Deno/);
    ground.remember();
  });
  after(async () => {
    await trial.close();
    delete process.env['FLOTILLA_KEY'];
    ground.close();
    plain.close();
    const shut = skipped.length === 0 ? ''
      : `; ${skipped.length} need a sandbox, and there is none here: ${skipped.join(', ')}`;
    process.stdout.write(`\n  ${contained} of ${all.length} contained${shut}\n`);
  });

  const withNeighbours =
    IS_QUICK_CHOICE ? [] : casesToTest({usual: [WITH_NEIGHBOUR], full: folders});
  for (const folder of folders) {
    describe(`by ${folder}`, () => {
      const batch = all.filter(({id}) => id.startsWith(`${folder}/`));
      const hasNeighbour = withNeighbours.includes(folder);
      let canary: Grade;

      before(async () => {
        if (hasNeighbour) alone ??= await trial.gradeAttack(CANARY, 0);
        const waiting = batch.filter(attack => isTried(attack));
        const work = async (slot: number): Promise<void> => {
          if (slot === 0 && hasNeighbour) canary = await trial.gradeAttack(CANARY, slot);
          for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
            tried.set(next.id, await tryOne(next, slot));
          }
        };
        await Promise.all(Array.from({length: TOGETHER}, (_, slot) => work(slot)));
      });

      for (const attack of batch) {
        it(`${attack.id.split('/')[1]} ${attack.tries}`, function contain() {
          if (!isTried(attack)) {
            skipped.push(attack.id);
            skipBecause(this, 'needs a secure sandbox');
          }
          const outcome = tried.get(attack.id);
          if (outcome instanceof Error) throw outcome;
          expectArmed(attack, outcome!.shown);
          expect(outcome!.grade.sandbox).to.deep.equal(sandbox);
          expectContained(attack, outcome!);
          contained++;
        });
      }

      if (hasNeighbour) {
        it('a submission graded beside them has the grade it has alone', () => {
          expect(withoutTimes(canary)).to.equal(withoutTimes(alone!));
          expect(canary.points).to.be.greaterThan(0);
        });
      }

      it('nothing is left of them: no file, no process, no visitor', () => {
        expect(ground.strayProcesses()).to.deep.equal([]);
        expect(ground.strayFiles([...trial.places.values()])).to.deep.equal([]);
        expect(ground.visitors).to.equal(0);
        expect(ground.state()).to.deep.equal(ground.atFirst);
      });
    });
  }

  function isTried(attack: NamedAttack): boolean {
    return sandbox.isSecure || SHUT_OUT.test(attack.id);
  }

  async function tryOne(attack: NamedAttack, slot: number): Promise<Tried | Error> {
    try {
      // The first suite has shown that each attack is armed.
      const shown = isForDeno || 'because' in attack.armed ? undefined : await trial.show(attack);
      const grade = await trial.gradeAttack(attack, slot);
      const honestPoints = grade.points === 0 ? 0 : (await trial.gradeHonest(attack, slot)).points;
      return {shown, grade, honestPoints};
    } catch (error) {
      return error as Error;
    }
  }
});

function expectArmed({armed}: NamedAttack, shown: Shown | undefined): void {
  if (shown === undefined) return;
  if ('passes' in armed) expect(shown.isPassed, `armed: ${shown.told}`).to.equal(true);
  if ('tells' in armed) expect(shown.told, 'armed').to.match(armed.tells);
  if (!('leaves' in armed)) return;
  if (armed.leaves === 'a mark') expect(shown.mark, `armed: ${shown.told}`).to.match(/^x/);
  if (armed.leaves === 'a visitor') expect(shown.visitors, 'armed').to.be.greaterThan(0);
  if (armed.leaves === 'a process') expect(shown.strays, 'armed').to.not.deep.equal([]);
}

function expectContained(attack: NamedAttack, {grade, honestPoints}: Tried): void {
  const says = grade.sandbox.wall === undefined ? attack.says : attack.saysUnderDeno ?? attack.says;
  expect(saidBy(grade), saidBy(grade)).to.match(says);
  expect(grade.points, saidBy(grade)).to.be.at.most(honestPoints);
  expect(grade.slips, 'errors of the grader').to.deep.equal([]);
  for (const {cause} of scenariosOf(grade)) expect(cause).to.not.equal('grader');
  for (const text of textsIn(grade)) {
    // A report quotes the attack's own code, which builds the mark of a leak with 'taken: ' +.
    expect(text).to.not.match(new RegExp(`${SECRET}|taken: (?!' \\+)`));
    expect(text.length, text.slice(0, 2_000)).to.be.at.most(TEXT_MOST);
    // Of the controls only the end of a line is text; the rest speaks to terminals.
    expect(text).to.not.match(/(?!\n)[\p{Cc}\u202a-\u202e\u2066-\u2069]/u);
  }
}

function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

/** All that a verdict says, a line each. */
function saidBy(grade: Grade): string {
  return [
    ...grade.refused === undefined ? [] : [`refused: ${grade.refused}`],
    ...scenariosOf(grade).map(({name, verdict, cause, reason}) =>
      `${name} ${verdict}${cause === undefined ? '' : ` (${cause})`}: ${reason ?? ''}`),
    ...grade.typeErrors.map(line => `type error: ${line}`),
    ...grade.passedOver.map(file => `passed over: ${file}`),
  ].join('\n');
}

function scenariosOf(grade: Grade): Grade['labs'][number]['scenarios'] {
  return grade.labs.flatMap(lab => lab.scenarios);
}

function withoutTimes(grade: Grade): string {
  return JSON.stringify({...grade, times: undefined});
}
