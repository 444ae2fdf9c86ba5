/**
 * Beginnings of the stories that questions are about: how many servers, and their logs.
 *
 * Read next: drawn-logs.ts; directed-stories.ts, which goes on from here.
 */
import type {ServerIdea} from '../../../scenario/quiz-idea';
import type {AnyAct, Story} from '../../../scenario/stories/story';
import type {Chance} from '../../../world/chance';
import {boxNames} from '../options';
import {storyActOf} from '../stories/raft-acts';
import {drawLogs} from './drawn-logs';

/** Servers whose logs are empty at first are all alike. */
const WITH_LOGS = 0.8;
/** A scenario of lab 7b whose service hands over every third state. */
const WITH_SNAPSHOTS = 'a-snapshot-may-be-taken-while-its-last';
const [COMMANDS_LEAST, COMMANDS_MOST] = [2, 5] as const;
/** All messages arrive, and the results of them, before any timer rings. */
const SOON: AnyAct = {kind: 'pass', ms: 5};

type Begin = ServerIdea['begin'];

const WITH_DISKS = 7;

/** Three or five servers, usually with logs that earlier leaders have left. */
export function drawnCluster(lab: number): Begin {
  return chance => {
    const servers = chance.pick([3, 3, 5]);
    const logs = chance.happens(WITH_LOGS) ? drawLogs(chance, boxNames('S', servers)) : {};
    return {lab, servers, logs, acts: []};
  };
}

/** Three or five servers with empty logs. */
export function freshCluster(lab: number): Begin {
  return chance => ({lab, servers: chance.pick([3, 3, 5]), logs: {}, acts: []});
}

export function clusterWithPast(chance: Chance): Story<AnyAct> {
  return {lab: WITH_DISKS, servers: 3, acts: drawPast(chance)};
}

export function clusterWithSnapshots(chance: Chance): Story<AnyAct> {
  return {lab: WITH_DISKS, servers: 0, scenario: WITH_SNAPSHOTS, acts: drawPast(chance)};
}

/**
 * Disks are empty at first, since nobody else knows the form of a student's records. A leader then
 * writes to the logs of its followers, except one that it cannot reach.
 */
function drawPast(chance: Chance): readonly AnyAct[] {
  const [leader, , behind] = chance.shuffle(boxNames('S', 3)) as [string, string, string];
  const commands = Array.from({length: chance.between(COMMANDS_LEAST, COMMANDS_MOST)}, (_, n) =>
    storyActOf({kind: 'submit', server: leader, command: `c${n + 1}`}));
  const reached = chance.between(0, 1);
  return [
    storyActOf({kind: 'stand', server: leader}), SOON,
    ...commands.slice(0, reached), SOON, {kind: 'cut', from: leader, server: behind},
    ...commands.slice(reached), SOON, {kind: 'heal', from: leader, server: behind},
  ];
}
