/**
 * "No message reaches S2 any more. What does it do when its next timer fires?"
 *
 * Wrong choices are what it would do if a message that is under way had arrived before, or with a
 * line less.
 * Read next: balanced-answers.ts; lone-server.ts.
 */
import type {Input} from '../../host/box';
import {choiceFor} from './ask-reaction';
import {balancedAnswers} from './balanced-answers';
import type {NearOccurrence} from './balanced-answers';
import {questionWith} from './choices';
import {LoneServer} from './lone-server';
import type {Asking, MadeQuestion} from './question';
import type {Evidence} from './second-run';

/** Messages that are tried, until one makes good wrong answers. */
const MESSAGES_TRIED = 3;

export async function askTimer(asking: Asking): Promise<MadeQuestion | undefined> {
  const {moment, chance, idea: {timerRole}} = asking;
  const asked = moment.servers.filter(({row, isUp}) => isUp && row.role === timerRole);
  for (const {row: {id}} of chance.shuffle(asked)) {
    const made = await askAbout(id, asking);
    if (made !== undefined) return made;
  }
  return undefined;
}

async function askAbout(id: string, asking: Asking): Promise<MadeQuestion | undefined> {
  const {servers, past, code, story, moment} = asking;
  const server = servers.get(id)!;
  const arrival = nextTimer(past.findLast(({spec}) => spec.id === id)!);
  const reaction = arrival && await server.reactTo(arrival, code);
  // A clock that ticks often is looked at often, and nothing comes of it.
  if (reaction === undefined || reaction.deeds.length === 0) return undefined;
  // Two timers that ring together have no next one.
  const following = nextTimer(reaction.evidence);
  if (following !== undefined && following.input.nowMs <= arrival!.input.nowMs + 1) {
    return undefined;
  }
  const near = await afterMessages(id, asking);
  const balanced = await balancedAnswers({
    event: {server, arrival: arrival!}, near,
    told: reactions => Promise.resolve(reactions.map(one => one && choiceFor(one))),
  }, asking);
  return balanced && questionWith({
    asks: `No message reaches ${id} any more. What does it do when its next timer fires?`,
    right: balanced.right, wrong: balanced.wrong, deciding: balanced.deciding,
    reasons: balanced.reasons, happens: reaction.deeds,
    evidence: [reaction.evidence],
    shown: {story, moment, then: [{kind: 'ring', server: id}]},
  }, asking);
}

/** Timers of the server if a message that is under way had arrived before. */
async function afterMessages(
  id: string, {underWay, servers, chance, code}: Asking,
): Promise<readonly NearOccurrence[]> {
  const events: NearOccurrence[] = [];
  const messages = chance.shuffle(underWay.filter(({to}) => to === id)).slice(0, MESSAGES_TRIED);
  for (const message of messages) {
    const reaction = await servers.get(id)!.reactTo(message, code);
    const arrival = reaction && nextTimer(reaction.evidence);
    if (arrival === undefined) continue;
    const {spec, inputs, effects} = reaction!.evidence;
    const record = {spec, inputs: [...inputs], effects: [...effects]};
    events.push({
      server: new LoneServer(record), arrival,
      because: `Your choice assumes that this message has arrived: ${message.text}.`,
    });
  }
  return events;
}

/** The input by which a server's alarm rings; undefined if it has set none. */
function nextTimer({effects}: Evidence): {readonly input: Input} | undefined {
  const alarm = effects.flat().findLast(({kind}) => kind === 'arm');
  return alarm?.kind !== 'arm' || alarm.atMs === null ? undefined
    : {input: {kind: 'timer', nowMs: alarm.atMs}};
}
