/**
 * Draws an object of a student's, brings it to a moment, and keeps it there.
 *
 * Read next: ask-call.ts; scenario/asked-object.ts.
 */
import {RecordingHost} from '../../host/recording-host';
import type {Input} from '../../host/box';
import type {AskedCall, AskedObject} from '../../scenario/asked-object';
import {findLab} from '../../scenario/labs';
import type {ObjectIdea} from '../../scenario/quiz-idea';
import {runSeed} from '../../scenario/run';
import type {Answer, Operation} from '../../guests/scripted/script';
import type {Chance} from '../../world/chance';
import type {NearOccurrence} from './balanced-answers';
import {LoneServer} from './lone-server';
import type {Arrival} from './lone-server';
import type {DrawnRun, WithPast} from './question-source';
import type {PlayedCode} from './what-happens';

/** A call with all that a box needs to perform it. */
export interface ReadyCall extends Omit<AskedCall, 'operations' | 'near'> {
  readonly arrival: Arrival;
  readonly near: readonly Omit<NearOccurrence, 'server'>[];
}

export interface DrawnObject
  extends WithPast, Pick<AskedObject, 'picture' | 'asksWhich' | 'asksWhichGives'> {
  /** The box that the object is in. */
  readonly box: LoneServer;
  readonly calls: readonly ReadyCall[];
}

/** The script that leads to the moment is the first. */
const NEXT_CALL = 2;

export interface ObjectToDraw {
  readonly lab: number;
  readonly idea: ObjectIdea;
}

export async function drawObject(
  {lab, idea}: ObjectToDraw, chance: Chance, {subject, host}: PlayedCode,
): Promise<DrawnRun<DrawnObject>> {
  const {module, before, calls, fitsPicture, ...words} = idea.drawObject(chance);
  let answers: readonly Answer[] = [];
  const recording = new RecordingHost(host);
  const {outcome} = await runSeed({
    lab, labName: findLab(String(lab)).name, section: '§5', group: 'quiz', title: 'a call',
    name: 'asked', points: 0, seeds: [1], options: {module, points: 0},
    body: async ({object}) => { answers = await object.run(before); },
  }, {subject, host: recording, seed: 1});
  const [record] = recording.records;
  const threw = answers.flatMap(answer => 'threw' in answer ? [answer.threw] : [])[0];
  if (threw !== undefined) {
    return {outcome, drawn: undefined, fault: `The code throws ${threw.name}: ${threw.message}`};
  }
  if (record === undefined || fitsPicture?.(answers) === false) return {outcome, drawn: undefined};
  const ready = (operations: readonly Operation[]): Arrival =>
    ({input: callWith(operations, record.inputs.at(-1)!.nowMs)});
  return {
    outcome,
    drawn: {
      ...words, box: new LoneServer(record), past: [],
      calls: calls.map(({operations, near, ...call}) =>
        ({...call, arrival: ready(operations), near: near.map(one =>
          ({arrival: ready(one.operations), because: one.because}))})),
    },
  };
}

function callWith(operations: readonly Operation[], nowMs: number): Input {
  return {
    kind: 'call', nowMs, callId: NEXT_CALL, method: 'run', arguments: JSON.stringify(operations),
  };
}
