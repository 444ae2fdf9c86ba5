/**
 * Whether two failures are the same: they broke the same rule in the same way, whichever servers,
 * numbers and values it was about.
 *
 * Promises: ids are compared, and no sentence is read. Tests and results of earlier versions name
 * no rule. Their rule has an id that is made of the claim, without names, numbers and values.
 * Read next: scenario/reruns/what-broke.ts; feedback/report/problems.ts.
 */
import {hexDigest} from '../host/surroundings';
import type {FailureParts, RuleId} from './lab-failure';

const DIGITS = 8;
const CLAIM_MOST = 1_000;

/** The parts of a failure that tell of its rule. */
export type Broken = Pick<FailureParts, 'rule' | 'form' | 'found' | 'claim'>;

/**
 * Words for what a check found. Results store a form that is made of them, and the cases in
 * rules/rows match forms. If new words would match other cases, keep the old ones in `storedAs`.
 */
export type Observation = string | {readonly text: string; readonly storedAs: string};

export function observedText(found: Observation): string {
  return typeof found === 'string' ? found : found.text;
}

/** The id of the rule that broke: 'one-vote'. */
export function ruleOf({rule, claim}: Broken): RuleId {
  return rule ?? `claim-${digestOf(patternOf(halvesOf(claim)[0]))}`;
}

/** One text for all failures that are the same. */
export function brokenRule(broken: Broken): string {
  return [ruleOf(broken), formOf(broken)].join(' ').trim();
}

/** Which of the rule's claims it is; '' if the rule has one. */
export function formOf({form, found}: Broken): string {
  return [found ?? '', form ?? ''].join(' ').trim();
}

/** A claim's halves: what was found, and behind the dash what must hold; '' if it has no dash. */
export function halvesOf(claim: string): readonly [found: string, rule: string] {
  const [found = '', rule = ''] = claim.split(' — ');
  return [found, rule];
}

/** A sentence without what differs from run to run: numbers, values in quotes, which server. */
export function withoutNames(sentence: string): string {
  return sentence.slice(0, CLAIM_MOST).replace(/"[^"]*"/g, '"…"').replace(/\b([SC])\d+\b/g, '$1')
    .replace(/\d+(?:\.\d+)?/g, '#').replace(/\s+/g, ' ').trim();
}

/**
 * A form made of what was found, where a rule can be broken in as many ways as there are values.
 * Lists are the same, however long they are.
 */
export function patternOf(found: Observation): string {
  const stored = typeof found === 'string' ? found : found.storedAs;
  return withoutNames(stored).replace(/\bS(?:(?:, | and | )S)+\b/g, 'S')
    .replace(/#(?:[ /]#)+/g, '#').replace(/\bhave\b/g, 'has');
}

function digestOf(text: string): Lowercase<string> {
  return hexDigest('sha256', [text]).slice(0, DIGITS) as Lowercase<string>;
}
