/**
 * Every rule has one id, and docs/rules.md has all of them.
 *
 * `../mutants/mutants.long.spec.ts` holds the rest of the page true, and writes it.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import {listedProtection} from '../../../harness/scenario/protection';
import {RULE_TABLE} from '../../../harness/scenario/rules/table';
import {listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import {findPlaces} from '../../../harness/feedback/diagnosis/code/places';
import {findReference, modulesOf} from '../../../harness/scenario/subject';
import {describeStale} from './refresh/fresh-files';
import {rulesInCode} from './rules-in-code';
import {RULES_PAGE} from './rules-page';
import {warmUp} from '../../../harness/scenario/labs';

/** A real failure has an ellipsis only in code, or right after a value that it cuts short. */
const GAP = /(?<! [\da-f]{2})[ "]…/;

describe('rules', () => {
  const rules = rulesInCode();
  const ids = rules.map(({id}) => id);

  it('have an id each', () => {
    expect(ids.length).to.be.above(300);
    expect(ids.filter((id, n) => ids.indexOf(id) !== n), 'named in two places').to.deep.equal([]);
  });

  it('are listed once in the table of what they protect, which has no other ids', () => {
    const listed = listKitFiles('harness/scenario/rules/rows')
      .flatMap(file => readKitFile(file).match(/(?<=^ {2}')[\w-]+(?=': \{)/gm) ?? []);
    expect([...new Set(listed)]).to.have.members([...RULE_TABLE.keys()]);
    expect(listed.filter((id, n) => listed.indexOf(id) !== n), 'listed twice').to.deep.equal([]);
    expect(listed.filter(id => !ids.includes(id)), 'in no code').to.deep.equal([]);
  });

  it('say in docs/rules.md what they protect', () => {
    const page = fs.readFileSync(RULES_PAGE, 'utf8');
    const outdated = ids.filter(id => listedProtection(id) !== undefined &&
      !page.includes(`**\`${id}\`** · protects ${listedProtection(id)}`));
    expect(outdated, describeStale('rules', RULES_PAGE)).to.deep.equal([]);
  });

  it('name only functions that the reference has', () => {
    const modules = Object.fromEntries(
      [warmUp.number, 2, 7].flatMap(lab => Object.entries(modulesOf(findReference()!, lab))));
    const rowsAndCases = [...RULE_TABLE.values()].flatMap(row => [row, ...row.cases ?? []]);
    const names = new Set(rowsAndCases.flatMap(({functions = []}) => functions));
    expect(names.size).to.be.above(50);
    expect([...names].filter(name => findPlaces(name, modules).length === 0)).to.deep.equal([]);
  });

  it('have no gaps in docs/rules.md', () => {
    const paragraphs = fs.readFileSync(RULES_PAGE, 'utf8').split('\n\n')
      .map(paragraph => ` ${paragraph.replace(/\n>? ?/g, ' ')}`);
    expect(paragraphs.filter(paragraph => GAP.test(paragraph))).to.deep.equal([]);
  });

  it('each have a sample in docs/rules.md, or else name the mistake', () => {
    const entries = fs.readFileSync(RULES_PAGE, 'utf8').split(/^(?=\*\*`)/m).slice(1);
    expect(entries.filter(entry => !/^(?:> |Mistake: )/m.test(entry))).to.deep.equal([]);
  });

  it('are all in docs/rules.md', () => {
    const page = fs.readFileSync(RULES_PAGE, 'utf8');
    const told = [...page.matchAll(/^\*\*`([\w-]+)`\*\*/gm)].map(([, id]) => id);
    expect(told, describeStale('rules', RULES_PAGE)).to.have.members(ids);
  });
});
