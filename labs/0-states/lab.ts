/**
 * Lab 0, an elective: what it is called, what it is worth, and which functions the student writes.
 *
 * Read next: README.md, the handout.
 */
import type {Lab} from '../../harness/scenario/labs';

export const lab: Lab = {
  number: 0,
  name: 'states',
  title: 'States',
  points: 10,
  elective: 'states',
  files: [
    {file: 'states/traffic-light.ts', functions: ['nextState']},
    {
      file: 'states/explore.ts',
      functions: ['reachableStates', 'shortestPath', 'deadlocks', 'pathToTrap'],
    },
  ],
  testsByStep: {
    2: ['nobody walks'],
    3: ['somebody walks', 'any order'],
    4: ['every state'],
    5: ['the shortest way'],
    6: ['about one model', ''],
  },
  sources: ['the crossing', 'the explorer'],
  needs: {labs: [], time: 'tests', records: 'kit'},
  functionsByStep: {
    2: ['nextState'],
    4: ['reachableStates'],
    5: ['shortestPath'],
    6: ['deadlocks', 'pathToTrap'],
  },
  extendedByStep: {
    3: ['nextState'],
  },
};
