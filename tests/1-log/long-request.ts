/**
 * A request that brings more entries than one call of a function takes arguments.
 *
 * Promises: the answers are judged outside; how long the box takes is not, up to the watchdog's
 * limit on one input, which is several times what an honest log takes.
 * Read next: 05-long-logs.spec.ts.
 */
import {isDeepStrictEqual} from '../../harness/host/surroundings';
import type {AnyScene} from '../../harness/scenario/definition';
import type {ScriptedObject} from '../../harness/scenario/scripted-object';
import {LabFailure} from '../../harness/scenario';
import {announceWork} from '../../harness/scenario/watched-test';
import {patternOf} from '../../harness/world/broken-rule';
import {withoutAddedFields} from './log-notation';
import {compareAnswer, shownAnswer} from './log-verdicts';

const COUNT = 150_000;
const TRIAL_BOX = 'a log that gets a short request';

type Scene = Pick<AnyScene, 'world' | 'addBox'>;

/** Such a log is correct, but this request would take it minutes. */
async function copiesForEachEntry({world, addBox}: Scene): Promise<boolean> {
  addBox('longLog', TRIAL_BOX, [TRIAL_BOX]);
  const answer = world.call(TRIAL_BOX, 'copiesForEachEntry', {});
  await world.run(world.nowMs);
  return answer.value === 'true';
}

/**
 * @param scene lets a log that copies itself for each entry pass without the request.
 * @throws LabFailure 'contract'
 */
export async function expectLongRequest(object: ScriptedObject, scene?: Scene): Promise<void> {
  if (scene !== undefined && await copiesForEachEntry(scene)) return;
  announceWork(`a request with ${COUNT} entries`);
  const entries = Array.from({length: COUNT}, () => ({term: 1, command: 0}));
  // In steps: what it takes to carry so much there is not the log's to answer for.
  await object.run([{make: {$json: entries}, as: 'entries'}]);
  const [, , taken] = await object.run([
    {construct: 'RaftLog', as: 'log'},
    {call: 'append', on: 'log', arguments: [{$json: {term: 1, command: 0}}]},
    {call: 'appendEntries', on: 'log', arguments: [1, 1, {$ref: 'entries'}]},
  ]);
  const [last, term, entry, , length] = await object.run([
    {get: 'lastIndex', on: 'log'},
    {call: 'termAt', on: 'log', arguments: [COUNT]},
    {call: 'entryAt', on: 'log', arguments: [COUNT + 1]},
    {call: 'entriesFrom', on: 'log', arguments: [2], as: 'taken'},
    {get: 'length', on: 'taken'},
  ]);
  const plainEntry = entry !== undefined && 'value' in entry
    ? {value: withoutAddedFields(entry.value)} : entry;
  const found = [taken, last, term, plainEntry, length];
  const wanted = [true, COUNT + 1, 1, {command: 0, term: 1}, COUNT];
  const asked = ['appendEntries(1, 1, entries)', 'lastIndex', `termAt(${COUNT})`,
    `entryAt(${COUNT + 1})`, 'entriesFrom(2).length'];
  wanted.forEach((value, n) => {
    if (isDeepStrictEqual(found[n], {value})) return;
    const answer = [taken, last, term, entry, length][n];
    throw new LabFailure({
      kind: 'contract', rule: 'takes-a-long-request', form: patternOf(asked[n] ?? ''),
      compared: answer && compareAnswer(answer, value),
      claim: `RaftLog answered ${asked[n] ?? ''} with ` +
        `${shownAnswer(answer ?? {value: null})} — it was given ${COUNT} entries in ` +
        'one request, and must add them all.',
      why: {
        source: '§5.3',
        text: 'A follower that is new, or was away for a long time, gets all its missing entries ' +
          'at once. It must cope with any number of them.',
      },
      hint: 'What does push(...entries) do with very many entries?',
    });
  });
}
