/**
 * Finds the steps that a failure is about, by what its claim and its facts speak of.
 *
 * A claim about a read needs the read, one about a snapshot the snapshot, and one about "C2.8 " the
 * steps with that value. Each such subject is a cue. A cue that few steps have counts for more.
 * Promises: words only choose what is shown, and decide no verdict. The same steps and the same
 * claim give the same choice.
 * Read next: report/causal-steps.ts, which chooses the steps for the kit's own reports.
 */
import {preferring} from '../diagnosis/values/deciding-calls';
import type {Fact, FailureParts} from '../world/lab-failure';

/** A cue is something that a claim may speak of, such as a read. */
export interface Cue {
  /** Matches a sentence that speaks of it. */
  readonly said: RegExp;
  /** Matches the line of a step that shows it. */
  readonly shown: RegExp;
}

/** A step as it is told. */
export interface ToldStep {
  readonly atMs: number;
  /** The server or client that acts comes first. */
  readonly boxes: readonly string[];
  readonly text: string;
  /** Whether it changed a server's state. */
  readonly isChange: boolean;
}

export type Claimed = Pick<FailureParts, 'claim' | 'facts' | 'rule' | 'origin'>;

/** A record on the disk, or a call, repeats a value and says nothing new about it. */
const ECHO = /^append \W|^call /;
/** A value may be applied twice, and an index be written twice. */
const STEPS_OF_VALUE = 2;
/** Further facts are a list, which tells its own story. */
const TIMED_FACTS_MOST = 3;

/**
 * The steps that matter, the most important first.
 *
 * @param subjects the protocol's own cues.
 */
export function decidingSteps<Told extends ToldStep>(
  steps: readonly Told[], {claim, facts = [], rule}: Claimed, subjects: readonly Cue[] = [],
): readonly Told[] {
  const everything = [claim, ...facts.map(({what}) => what)].join('\n');
  const named = new Set(`${claim} ${facts.map(({who}) => who).join(' ')}`.split(/\W+/));
  const stepsByCue = new Map([...subjects, ...valuesIn(everything)]
    .filter(({said}) => said.test(`${rule ?? ''}\n${everything}`))
    .map(cue => [cue, steps.filter(({text}) => cue.shown.test(text) &&
      (subjects.includes(cue) || !ECHO.test(text)))] as const)
    .filter(([, shown]) => shown.length > 0));
  const ofClaim = [...stepsByCue].filter(([{said}]) => said.test(`${rule ?? ''}\n${claim}`))
    .sort(([, a], [, b]) => a.length - b.length)
    .flatMap(([cue, shown]) => lastOfOneBox(shown, named).slice(0, subjects.includes(cue) ? 1 : 2));
  const ofTimedFacts = facts.filter(({atMs}) => atMs !== undefined).slice(0, TIMED_FACTS_MOST)
    .map(fact => stepOf(fact, stepsByCue) ?? deedAt(fact, steps));
  return [...new Set([...ofTimedFacts, ...ofClaim, ...facts.map(fact => stepOf(fact, stepsByCue))])]
    .filter(step => step !== undefined);
}

/** The last step of the fact's server at its time, a change if there is one. */
function deedAt<Told extends ToldStep>(
  {who, atMs}: Fact, steps: readonly Told[],
): Told | undefined {
  const then = steps.filter(step => step.atMs === atMs && step.boxes[0] === who);
  return then.findLast(({isChange}) => isChange) ?? then.at(-1);
}

/** Values in quotes, indexes, and entries such as 4/3. */
function valuesIn(text: string): readonly Cue[] {
  const cues = new Map<string, Cue>();
  const add = (said: string, shown = said): void => {
    cues.set(said, {said: new RegExp(said), shown: new RegExp(shown)});
  };
  for (const [value] of text.matchAll(/"[^"\n]{1,40}"/g)) {
    add(value.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  }
  for (const [, index] of text.matchAll(/\bindex (\d+)/g)) {
    add(`\\bindex ${index}\\b`, `\\bindex ${index}\\b|\\b${index}/\\d`);
  }
  for (const [entry] of text.matchAll(/\b\d+\/\d+\b/g)) add(`\\b${entry}\\b`);
  return [...cues.values()];
}

/** The step of the fact's server, at its time, that has the rarest of its cues. */
function stepOf<Told extends ToldStep>(
  {who, what, atMs}: Fact, stepsByCue: ReadonlyMap<Cue, readonly Told[]>,
): Told | undefined {
  const scores = new Map<Told, number>();
  for (const [{said}, shown] of stepsByCue) {
    if (!said.test(what)) continue;
    for (const step of shown) {
      if (!step.boxes.includes(who) || atMs !== undefined && step.atMs !== atMs) continue;
      scores.set(step, (scores.get(step) ?? 0) + 1 / shown.length);
    }
  }
  // The sort is stable, so the later of two equal steps comes first.
  return [...scores].reverse().sort(([, a], [, b]) => b - a)[0]?.[0];
}

/**
 * The last steps that show a cue, latest first. They are changes if there are any, and of one box:
 * a command that is applied twice shows on one server, not on two.
 */
function lastOfOneBox<Told extends ToldStep>(
  shown: readonly Told[], named: ReadonlySet<string>,
): readonly Told[] {
  const changes = preferring(shown, ({isChange}) => isChange);
  const ofNamed = preferring(changes, ({boxes}) => named.has(boxes[0] ?? ''));
  const best = preferring(ofNamed, ({text}) => /\bapplie[ds] .*"/.test(text));
  const textsByBox = new Map<string | undefined, Map<string, Told>>();
  for (const step of best.toReversed()) {
    const byText = textsByBox.get(step.boxes[0]) ?? new Map<string, Told>();
    if (!byText.has(step.text)) textsByBox.set(step.boxes[0], byText.set(step.text, step));
  }
  return [...textsByBox.values()].map(byText => [...byText.values()].slice(0, STEPS_OF_VALUE))
    .sort((a, b) => b.length - a.length)[0] ?? [];
}
