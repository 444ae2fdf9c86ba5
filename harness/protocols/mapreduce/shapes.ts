/**
 * What coordinator and workers can send each other.
 *
 * Read next: cluster/shape-watch.ts, which holds it against this; guests/mapreduce/messages.ts.
 */
import type {FieldRule, Shapes} from '../../cluster/shape-watch';
import type {JobSettings} from '../../guests/mapreduce/messages';
import {isCount} from '../../host/json';

const arePairs = (value: unknown): boolean => Array.isArray(value) && value.every(pair =>
  Array.isArray(pair) && pair.length === 2 && pair.every(text => typeof text === 'string'));

const LIFE: FieldRule = {accepts: isCount, rule: 'lives are counted'};
const KIND: FieldRule = {
  accepts: value => value === 'map' || value === 'reduce', rule: 'a task is for map or for reduce',
};
const PARTITIONS: FieldRule = {
  accepts: (value, {kind}) => kind !== 'map' || Array.isArray(value) && value.every(arePairs),
  rule: 'a map task makes lists of pairs of texts',
};
const PAIRS: FieldRule = {
  accepts: (value, {kind}) => kind !== 'reduce' || arePairs(value),
  rule: 'what a reduce task gets and makes are pairs of texts',
};

export function shapesOf({maps, reduces}: Pick<JobSettings, 'maps' | 'reduces'>): Shapes {
  const number: FieldRule = {
    accepts: (value, {kind}) => isCount(value) && value < (kind === 'map' ? maps : reduces),
    rule: `there are ${maps} map tasks and ${reduces} reduce tasks`,
  };
  return {
    messages: {
      WorkerStarted: {life: LIFE},
      DoTask: {kind: KIND, number, pairs: PAIRS},
      TaskDone: {kind: KIND, number, partitions: PARTITIONS, output: PAIRS},
    },
    changed: {},
  };
}
