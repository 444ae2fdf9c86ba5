/**
 * What a search over schedules says to people, before, meanwhile and in the end.
 *
 * Read next: cli/explore.ts.
 */
import type {ExploredLab, LabSearch} from '../../scenario/reruns/explored-lab';
import type {Progress} from '../../search/explore';
import type {Hidden} from '../../search/hidden';
import type {Act} from '../../search/protocol';
import {withoutDigest} from '../../scenario/stories/message-names';
import {writeAct, writeLog} from '../../scenario/stories/story';
import type {AnyAct, Story} from '../../scenario/stories/story';
import {actOfSearch} from '../../scenario/stories/told-steps';
import {grouped, howMany} from '../../world/text-layout';

/** '3 servers, 2 elections, 1 command, no crash'. */
export function boundsInWords(
  {searched: {within}, protocol: {servers, bounds}}: Pick<LabSearch, 'searched' | 'protocol'>,
): string {
  return within ?? [howMany(servers.length, 'server'), ...bounds.map(({name, most}) => {
    if (most === 0) return `no ${name}`;
    return `${most} ${most === 1 ? name.replace(/(?<=sh)es$|s$/, '') : name}`;
  })].join(', ');
}

export function progressInWords(
  {states, depth, goals}: Progress, seconds: number,
): string {
  const rate = Math.round(states / Math.max(seconds, 0.001));
  const reached = goals.size === 0 ? '' : `, reached ${[...goals].join(', ')}`;
  return `${grouped(states)} states, ${grouped(rate)} a second, depth ${depth}${reached}`;
}

/** Only a search that has left nothing out says that every schedule was tried. */
export function endInWords(
  explored: Omit<ExploredLab, 'found'>, search: Pick<LabSearch, 'searched' | 'protocol'>,
): readonly string[] {
  const {end, states, depth, missed, goals, hidden, drawn} = explored;
  if (hidden !== undefined) {
    const told = hiddenInWords(hidden, states, search);
    return drawn === undefined ? told : [...told, end === 'broken'
      ? `So random schedules were tried too: number ${grouped(drawn)} breaks a rule.`
      : `No rule broke in ${grouped(drawn)} random schedules, either.`];
  }
  const looked = `${grouped(states)} states, ${depth} steps deep`;
  const reached = `Reached: ${[...goals].join(', ') || 'nothing'}.`;
  switch (end) {
    case 'broken':
      return [`One schedule breaks a rule. It was found after ${looked}.`];
    case 'exhausted': {
      const all = `Every schedule was tried: ${boundsInWords(search)};`;
      const mail = `messages ${search.protocol.mail ?? 'lost, doubled and in any order'}.`;
      const went = missed.length === 0 ? `No rule broke. ${reached}`
        : `No rule broke, but none of them led to ${missed.join(', or to ')}.`;
      return [
        all, mail, `${looked}.`, went, ...stagedInWords(explored), ...worldsInWords(explored),
      ];
    }
    case 'states':
      return [
        `No rule broke in the first ${looked}. The rest were not checked: use --states to check ` +
          'more.',
        reached, ...missed.length === 0 ? [] : [`Not reached: ${missed.join(', ')}.`],
        ...stagedInWords(explored),
      ];
    case 'stopped':
      return [`Stopped. No rule broke in the first ${looked}. The rest were not checked.`, reached];
  }
}

/** Of the search that went for Figure 8, if there was one. */
function stagedInWords({staged}: ExploredLab): readonly string[] {
  if (staged === undefined) return [];
  const {states, missed} = staged;
  return [missed === undefined
    ? `Figure 8 was tried too, which takes four elections: ${grouped(states)} states.`
    : `Figure 8 was not tried: it begins with ${missed}, and there was none.`];
}

/** How much of it the lab's random worlds would have seen. */
function worldsInWords({passed, worlds, states}: Omit<ExploredLab, 'found'>): readonly string[] {
  if (passed === undefined || worlds === undefined) return [];
  const percent = 100 * passed / states;
  const share = percent < 1 ? Number(percent.toPrecision(1)) : Math.round(percent);
  return [`The lab's ${howMany(worlds, 'random world')} see ${grouped(passed)} of the ` +
    `${grouped(states)} states (${share} %), and others outside the bounds.`];
}

function hiddenInWords(
  {act, sent}: Hidden, states: number,
  {searched: {state = 'its state', actOfCall}}: Pick<LabSearch, 'searched'>,
): readonly string[] {
  const lineOf = (one: Act): string => withoutDigest(writeAct(actOfSearch(one, actOfCall)));
  const answers = sent.map(acts => acts.map(lineOf).join(', ') || 'nothing');
  const [first, second] = answers;
  const both = first === second
    ? [`It sent ${first} both times, and was in different states afterwards.`]
    : [`  once it sent:      ${first}`, `  another time:      ${second}`];
  return [
    `${act.server} keeps something that its state does not show. It was in the same state twice,`,
    `got the same input, and behaved differently:  ${lineOf(act)}`, ...both,
    `Is there a variable outside of ${state}? It may do no harm, but a search cannot tell`,
    `which schedules there are. No rule broke in the ${grouped(states)} states that it has seen.`,
  ];
}

/** Without what only tells messages apart that look alike. */
export function storyInWords({logs = {}, acts}: Story<AnyAct>): readonly string[] {
  const begins = Object.entries(logs).map(([server, log]) => `  ${writeLog(server, log)}`);
  return ['', ...begins, ...acts.map(act => `  ${withoutDigest(writeAct(act))}`), ''];
}
