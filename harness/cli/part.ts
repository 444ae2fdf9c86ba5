/**
 * The course: Raft's given half, its checks, scenarios, reports, and the commands that run labs.
 *
 * Read next: parts/declaration.ts.
 */
import {addCourseCommands} from './course-commands';
import type {Part} from '../parts/declaration';

export const part: Part = {
  name: 'course',
  audience: 'students',
  layers: [
    ['harness/raft'],
    // The check of linearizability knows the key/value store in these files alone.
    ['check-history.ts', 'kv-model.ts', 'kv-vague.ts']
      .map(file => `harness/linearizability/${file}`),
    ['harness/guests'],
    ['harness/cluster', 'harness/stories'],
    ['harness/scenario', 'harness/protocols'],
    ['harness/report'],
    // Lab 10 runs boxes on real time, too, and its copies need not have the cluster.
    ['machine.ts', 'orphan-watch.ts', 'real-box.ts', 'server-end.ts', 'server-status.ts']
      .map(file => `harness/runtime/${file}`),
    ['harness/runner'],
    ['harness/cli'],
  ],
  needs: ['simulator'],
  addCommands: addCourseCommands,
  packages: ['@types/mocha', '@types/node', 'chai', 'fast-check', 'nyc', 'sinon'],
  inSandbox: ['harness/guests', 'harness/raft'],
  decidesVerdicts: ['harness/scenario/door.js', 'harness/world/door.js'],
  tests: ['tests/kit/checks'],
};
