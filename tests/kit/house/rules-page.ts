/**
 * docs/rules.md: every rule with what the paper says of it, a failure, and the hint that comes with
 * it.
 *
 * Promises: each sample is a failure of a real run. A rule without a sample shows its title.
 * Read next: ../mutants/mutants.long.spec.ts, which writes the page.
 */
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {wrap} from '../../../harness/world/text-layout';
import {allLabs, warmUp} from '../../../harness/scenario/labs';
import {listedProtection} from '../../../harness/scenario/protection';
import {RULE_TABLE, casesWithHarm} from '../../../harness/scenario/rules/table';
import type {FailureParts} from '../../../harness/world/lab-failure';
import {rulesInCode} from './rules-in-code';
import type {RuleInCode} from './rules-in-code';

export const RULES_PAGE = path.join(root, 'docs/rules.md');

const WIDTH = 100;
const RAFT = 'Raft, in every lab';
const ANY_CODE = 'Any code';

const HEAD = `# Rules

These are the rules that the tests check. [JSON results](formats.md) name the \`rule\` of each
failure, so you can count what a class gets wrong. A rule's wording may change, but its id does not.

Each entry gives the id, what the rule protects, and its source. Then come why it matters, a sample
failure, and the hint that students get. A rule protects one of these:

- **data**: breaking the rule loses, doubles or changes a write, gives a stale answer, or makes two
  leaders or two holders of a lock. The lab is marked "safety broken", and a [policy](policy.md) may
  cap its points.
- **progress**: the system stops, or eventually runs out of time or memory.
- **nothing**: the mistake wastes a round or a few bytes, or affects only bookkeeping. It fails only
  the tests that are about it. Elsewhere the run goes on, and all other rules are still checked.

Each sample is a real failure, caused by a mistake that was planted in the kit's solution or in a
scripted history. If the runs for this page give no sample of a rule, its entry names the mistake
instead. Not every rule has a source, a reason or a hint.

\`npm run refresh rules\` writes this page.
`;

/** @param examples by id, a failure of each rule that some run breaks. */
export function rulesPage(examples: ReadonlyMap<string, FailureParts>): string {
  const sections = new Map<string, string[]>();
  for (const rule of [...rulesInCode()].sort((a, b) => (a.id < b.id ? -1 : 1))) {
    const title = sectionOf(rule);
    sections.set(title, [...sections.get(title) ?? [], entryOf(rule, examples.get(rule.id))]);
  }
  const titles = [RAFT, ANY_CODE, ...allLabs().map(titleOf), warmUp.title]
    .filter(title => sections.has(title));
  return [HEAD, ...titles.map(title => `## ${title}\n\n${sections.get(title)!.join('\n')}`)]
    .join('\n');
}

function sectionOf({file}: RuleInCode): string {
  const [, number, folder] =
    /^(?:tests\/(?:hidden\/)?(\d+)-|harness\/protocols\/([\w-]+))/.exec(file) ?? [];
  if (folder === warmUp.name) return warmUp.title;
  const lab = allLabs().find(one => String(one.number) === number || one.name === folder);
  if (lab !== undefined) return titleOf(lab);
  return /^harness\/(?:world|scenario|host)\/(?!programs|stories)/.test(file) ? ANY_CODE : RAFT;
}

function titleOf({number, title}: {readonly number: number; readonly title: string}): string {
  return `Lab ${number}: ${title}`;
}

function entryOf(rule: RuleInCode, example: FailureParts | undefined): string {
  const {source = rule.source, text = rule.text} = example?.why ?? {};
  const {claim, hint} = example ?? {};
  const title = example === undefined ? RULE_TABLE.get(rule.id)?.title : undefined;
  const protection = listedProtection(rule.id) ?? example?.protects;
  return [
    [
      `**\`${rule.id}\`**`, ...protection === undefined ? [] : [`protects ${protection}`],
      ...source === undefined ? [] : [plain(source)],
    ].join(' · '),
    ...casesWithHarm(RULE_TABLE.get(rule.id))
      .flatMap(({harm, when}) => ['', `It protects ${harm} if ${when}.`]),
    ...text === undefined ? [] : ['', ...wrap(plain(text), WIDTH)],
    ...title === undefined ? [] : ['', ...wrap(`Mistake: ${plain(title)}.`, WIDTH)],
    ...claim === undefined ? [] : ['', ...wrap(plain(claim), WIDTH - 2).map(line => `> ${line}`)],
    ...hint === undefined ? []
      : ['>', ...wrap(`*${plain(hint)}*`, WIDTH - 2).map(line => `> ${line}`)],
    '',
  ].join('\n');
}

/** Nothing in it means anything to Markdown. */
function plain(text: string): string {
  return text.replace(/\s+/g, ' ').replace(/[\\`*_<[\]]/g, '\\$&');
}
