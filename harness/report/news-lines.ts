/** The few lines about one test that a run prints long before its report. */
import type {ScenarioResult} from '../scenario/outcome';
import {cut, wrap} from '../world/text-layout';
import {paintFor, tidy} from './look';
import type {Look} from './look';

const WIDTH = 96;
const CLAIM_LINES_MAX = 3;
const LABELS = {'failed': 'First problem', 'passed': 'Passes now', 'not written': 'Still waits'};

export function newsLines({verdict, title, shown}: ScenarioResult, look: Look): readonly string[] {
  const heading = paintFor(look).bold(tidy(`${LABELS[verdict]}: ${title}`, look));
  if (shown.failure === undefined) return [heading];
  const {claim, facts = [], stack = [], places = []} = shown.failure.parts;
  const details = [
    ...wrap(tidy(claim, look), WIDTH).slice(0, CLAIM_LINES_MAX),
    ...facts.slice(0, 1).map(({who, what}) => cut(tidy(`${who}  ${what}`, look), WIDTH, '...')),
    ...[...stack, ...places].slice(0, 1).map(place => tidy(`See ${place}`, look)),
  ];
  return [heading, ...details.map(line => `  ${line}`)];
}
