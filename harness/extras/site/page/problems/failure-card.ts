/**
 * The card of one problem: what broke, why that matters, a hint, and the place to go to.
 *
 * Read next: ../../engine/problem-cards.ts, which makes its data.
 */
import {button, makeTag, paragraph} from '../../../../tutor/player/page/elements';
import type {Child} from '../../../../tutor/player/page/elements';
import {counted} from '../../../../world/text-layout';
import type {ProblemCard} from '../../engine/problem-cards';
import {labelledText, labLink, placeButton, placeLinks, quotedCode} from './card';
import type {Card, CardActions} from './card';
import {prose, untranslated} from './prose';

export function failureCard(
  problem: ProblemCard, actions: CardActions, typeError?: HTMLElement,
): Omit<Card, 'label'> {
  const {claim, why, cause, hint, remark, snippet, places: [suspect]} = problem;
  const earlierLab = actions.progress.units.find(unit => unit.id === problem.earlierLab);
  const isOfLoading = problem.brokenFile !== undefined;
  const body: Child[] = isOfLoading ? [...quotedCode(problem.quote)] : [];
  const buttons: HTMLElement[] = [];
  if (why !== undefined) {
    const source = makeTag('span', {className: 'quiet'}, ` (${why.source})`);
    body.push(makeTag('p', {className: 'why'}, ...prose(why.text), source));
  }
  if (typeError !== undefined) body.push(typeError);
  body.push(...labelledText('Cause', cause), ...labelledText('Hint', hint));
  if (earlierLab !== undefined) {
    body.push(paragraph(`Fix lab ${earlierLab.id} first, because it fails too.`));
    buttons.push(labLink(earlierLab));
  }
  if (suspect !== undefined) buttons.push(placeButton(suspect, actions, 'primary'));
  if (remark !== undefined && !isGivenWarmUp(actions)) {
    // Below the hint, a doubt about the suspect would seem to be about the hint.
    if (isOfLoading) body.push(paragraph(...prose(remark)));
    else buttons.push(makeTag('p', {className: 'doubt'}, ...prose(remark)));
  }
  if (snippet !== undefined) {
    buttons.push(button('See it yourself', () => actions.console.runSnippet(snippet)));
  }
  return {
    body, buttons,
    tone: 'failed',
    heading: writeClaim(claim),
    details: isOfLoading ? [] : listDetails(problem, actions),
    evidence: listEvidence(problem),
  };
}

/** The warm-up's own bugs are no guess, because each step names the function to fix. */
function isGivenWarmUp({unit, work}: CardActions): boolean {
  return unit.id === 'warm-up' && unit.files.every(name => work.isAsGiven(name));
}

/** A claim may name its rule after a dash. Only the part before that is bold. */
function writeClaim(claim: string): readonly Child[] {
  const dashAt = claim.lastIndexOf(' — ');
  if (dashAt === -1) return prose(claim);
  const rule = makeTag('span', {className: 'rule'}, ...prose(claim.slice(dashAt)));
  return [...prose(claim.slice(0, dashAt)), rule];
}

function listDetails(problem: ProblemCard, actions: CardActions): readonly Child[] {
  const {testTitle, testCount, places: [, ...others]} = problem;
  const details: Child[] = [...quotedCode(problem.quote)];
  if (others.length > 0) {
    details.push(paragraph('Or look at ', ...placeLinks(others, actions, problem.places), '.'));
  }
  const more = testCount > 1 ? `, and ${counted(testCount - 1, 'other')}` : '';
  const test = prose(`Found by the test “${testTitle}”${more}.`);
  return [...details, makeTag('p', {className: 'quiet'}, ...test)];
}

function listEvidence({facts, snippet}: ProblemCard): readonly Child[] {
  const evidence: Child[] = [];
  const cells = facts.flatMap(({who, what, atMs}) => [
    makeTag('dt', {}, ...prose(who)),
    makeTag('dd', {}, ...prose(atMs === undefined ? what : `${what}, at ${atMs} ms`)),
  ]);
  if (cells.length > 0) evidence.push(makeTag('dl', {}, ...cells));
  if (snippet !== undefined) {
    const summary = makeTag('summary', {className: 'quiet'}, 'The same as code');
    evidence.push(makeTag('details', {}, summary, untranslated(snippet, 'pre')));
  }
  return evidence;
}
