/**
 * Every rule has one id, and docs/rules.md has all of them.
 *
 * `../mutants/mutants.long.spec.ts` holds the rest of the page true, and writes it.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import {listedProtection} from '../../../harness/scenario/protection';
import {RULE_TABLE} from '../../../harness/scenario/rule-table';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {RAFT_HINTS} from '../../../harness/protocols/raft/hints';
import {SHARD_HINTS} from '../../../harness/protocols/shards/hints';
import {rulesInCode} from './rules-in-code';
import {RULES_PAGE} from './rules-page';

const OF_LATE_LABS = /^(?:tests\/(?:hidden\/)?(?:6|7|11)-|harness\/protocols\/(?:raft|shards)\/)/;

describe('rules', () => {
  const rules = rulesInCode();
  const ids = rules.map(({id}) => id);

  it('have an id each', () => {
    expect(ids.length).to.be.above(300);
    expect(ids.filter((id, n) => ids.indexOf(id) !== n), 'named in two places').to.deep.equal([]);
  });

  it('are listed once in the table of what they protect, which has no other ids', () => {
    const listed = RULE_TABLE.flatMap(group => Object.values(group).flat());
    expect(listed.filter((id, n) => listed.indexOf(id) !== n), 'listed twice').to.deep.equal([]);
    expect(listed.filter(id => !ids.includes(id)), 'in no code').to.deep.equal([]);
  });

  it('say in docs/rules.md what they protect', () => {
    const page = fs.readFileSync(RULES_PAGE, 'utf8');
    const outdated = ids.filter(id => listedProtection(id) !== undefined &&
      !page.includes(`**\`${id}\`** · protects ${listedProtection(id)}`));
    expect(outdated).to.deep.equal([]);
  });

  it('of labs 6, 7 and 11 have a hint in a table, unless their file gives hints itself', () => {
    const tabled = new Set([...RAFT_HINTS, ...SHARD_HINTS].flatMap(table => Object.keys(table)));
    const bare = rules.filter(({id, file}) => OF_LATE_LABS.test(file) && !tabled.has(id) &&
      !/\bhint\b/.test(fs.readFileSync(path.join(root, file), 'utf8')));
    expect(bare.map(({id}) => id)).to.deep.equal([]);
    expect(ids).to.include.members([...tabled]);
  });

  it('are all in docs/rules.md', () => {
    const page = fs.readFileSync(RULES_PAGE, 'utf8');
    const told = [...page.matchAll(/^\*\*`([\w-]+)`\*\*/gm)].map(([, id]) => id);
    expect(told).to.have.members(ids);
  });
});
