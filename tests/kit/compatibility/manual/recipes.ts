/**
 * Follows the recipes that the manuals give in prose, in a copy of today's kit.
 *
 * A trial takes its fields and its commands from the recipe, so it follows each release's version.
 * Read next: recipes.long.spec.ts.
 */
import {expect} from 'chai';
import {findLab} from '../../../../harness/scenario/labs';
import {allFreedoms, isFor} from '../../freedoms/lay-over';
import type {EditedKit} from './edited-kit';
import type {Excerpt} from './pages';
import {snippetsOn} from './snippets';

export interface Trial {
  /** Recognizes the recipe's title. */
  readonly fits: RegExp;
  /** Recognizes the code that the trial takes. Versions that agree in it are followed once. */
  readonly reads?: RegExp;
  readonly follow: (kit: EditedKit, recipe: Excerpt) => void;
}

const ID = 'added-by-recipe';
const LAST_INDEX = 'return this.lastIncludedIndex + this.entries.length;';
const CHECKS = 'harness/protocols/raft/checks';

export const TRIALS: readonly Trial[] = [
  {
    fits: /^add a scenario/,
    reads: /^(scenario\(|reference:|npm test|npx mocha)/,
    follow: addScenario,
  },
  {fits: /^add a mutant/, reads: /^\w+$|np[mx] .*<id>/, follow: addMutant},
  {fits: /^add a freedom/, reads: /^(change|edits)$|--freedoms/, follow: addFreedom},
  {fits: /^add a rule/, reads: /^harness\/scenario\/rules\/rows/, follow: addRule},
  {fits: /^add a core lab/, follow: addCoreLab},
];

export function codeIn(recipe: Excerpt): readonly string[] {
  return snippetsOn(recipe).map(({text}) => text);
}

function findCode(recipe: Excerpt, pattern: RegExp): string {
  const code = codeIn(recipe).find(text => pattern.test(text));
  if (code === undefined) throw new Error(`the recipe has no code like ${pattern}`);
  return code;
}

/** Writes those of the fields that the recipe names. */
function namedFields(recipe: Excerpt, fields: Readonly<Record<string, string>>): string {
  const named = Object.keys(fields).filter(field => codeIn(recipe).includes(field));
  return named.map(field => `${field}: ${fields[field]}`).join(', ');
}

function addScenario(kit: EditedKit, recipe: Excerpt): void {
  const call = findCode(recipe, /^scenario\(/).replace('…', '{ await cluster.checkOneLeader(); }');
  const hiddenOption = findCode(recipe, /^reference: /);
  const specText = (word: string, scenario: string): string => `
    import {${word}, scenario, section} from 'flotilla/scenario';
    const points = 1;
    ${word}(6, 'timing', () => section('§5.2', '${ID}', () => ${scenario}));`;
  kit.write('tests/6-timing/99-added.spec.ts', specText('lab', call));
  kit.write('tests/hidden/6-timing/99-added.spec.ts',
    specText('hiddenLab', call.replace(/name: '\w+'/, `name: '${ID}', ${hiddenOption}`)));
  for (const tests of ['timing', 'hidden timing']) {
    expect(kit.type(`npm test -- ${tests} --grep ${ID}`)).to.include('\n1 passed, 0 failed');
  }
  // No other scenario has given up a point, and the recipe's command must notice that.
  expect(kit.type(findCode(recipe, /^np[mx] /), {mustFail: true}))
    .to.match(/expected 1[56][.\d]* to be close to 15/);
}

function addMutant(kit: EditedKit, recipe: Excerpt): void {
  const edit = {find: 'state.votedFor = self;', replace: ''};
  const fields = namedFields(recipe, {
    mistake: '"does not vote for itself"',
    harms: '"data"',
    edits: JSON.stringify([Object.values(edit)]),
    caughtBy: '["random-three"]',
    says: '/vote/',
  });
  const text = `
    import {mutantsOf} from '../mutants-of';
    export const mutants = mutantsOf(5, 'election.ts', {'${ID}': {${fields}}});`;
  kit.write('tests/kit/mutants/5-election/added.ts', text);
  // mutant.ts also offers a file with one mutant.
  kit.write('tests/kit/mutants/5-election/alone.ts', `export const mutant = {
    ${fields}, id: '${ID}-alone', lab: 5, file: 'election.ts', edits: [${JSON.stringify(edit)}]};`);
  const command = findCode(recipe, /np[mx] .*<id>/).replace('<id>', ID);
  expect(kit.type(command)).to.match(/\b[1-9] pass(ed|ing)/).and.include(`${ID}-alone`);
}

function addFreedom(kit: EditedKit, recipe: Excerpt): void {
  const edits = {'log.ts': [[LAST_INDEX, 'return this.entries.length + this.lastIncludedIndex;']]};
  const fields = namedFields(recipe, {change: '"adds otherwise"', edits: JSON.stringify(edits)});
  kit.replace('tests/kit/freedoms/rules.ts', 'Freedom[] = [', `$&{id: '${ID}', ${fields}},`);
  const command = findCode(recipe, /--freedoms/).replace(/ \d+ /, ' 1 ');
  const count = allFreedoms().filter(freedom => isFor(findLab('1'), freedom)).length + 1;
  expect(kit.type(command)).to.match(new RegExp(`^\\| 1[^|]*\\| ${count} \\|`, 'm'));
}

function addRule(kit: EditedKit, recipe: Excerpt): void {
  const hint = `Does ${ID} hold?`;
  const rows = findCode(recipe, /^harness\/scenario\/rules\/rows\//);
  kit.write(`${CHECKS}/added.ts`, `
    import type {RaftCheck} from '../cluster/raft-watch';
    import {refuse} from './failures';
    export const added: RaftCheck = {stateChanged({id, state}) {
      if (state.role !== 'leader') return;
      const why = {rule: '${ID}', source: '§5.2', text: 'The rule is invented.'};
      refuse(id + ' leads — nobody may lead.', [], why);
    }};`);
  kit.replace(`${CHECKS}/index.ts`, /^import/m, 'import {added} from \'./added\';\n$&');
  kit.replace(`${CHECKS}/index.ts`, 'newTerm(),', '$& added,');
  kit.replace(rows, '_RULES = {', `$&'${ID}': {harm: 'data', hint: '${hint}'},`);
  expect(kit.type('npm test -- election --id random-three --seed 1', {mustFail: true}))
    .to.include('nobody may lead').and.include(hint);
}

function addCoreLab(kit: EditedKit): void {
  kit.write('labs/999-extra/README.md', '# Lab 999: Extra\n');
  kit.write('labs/999-extra/lab.ts', `export const lab = {
    number: 999, name: 'extra', title: 'Extra', points: 1, sources: [],
    files: [{file: 'extra.ts', functions: ['answer']}],
    needs: {labs: [1], time: 'tests', records: 'kit'},
  };`);
  kit.write('reference/extra.ts', 'export function answer(): number { return 42; }');
  for (const folder of ['skeleton', 'harness/raft/given/placeholders']) {
    kit.write(`${folder}/extra.ts`, 'export function answer(): number { return 0; }');
  }
  kit.write('tests/999-extra/01-answer.spec.ts', `
    import {expect} from 'chai';
    import {lab, scenario, section} from 'flotilla/scenario';
    lab(999, 'extra', () => section('§5.3', 'answers', () =>
      scenario('it answers', {name: 'answers', points: 1, module: 'extra'}, async ({object}) => {
        expect(await object.run([{callFunction: 'answer', arguments: []}])).to.eql([{value: 42}]);
      })));`);
  expect(kit.type('npm test -- extra')).to.include('1 of 1 point');
  kit.type('npm test -- election --id random-three --seed 1');
}
