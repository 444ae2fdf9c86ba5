/**
 * Calls of Raft's servers as the acts that stories have for them.
 *
 * Read next: scenario/stories/told-steps.ts.
 */
import type {OwnAct} from '../../../scenario/stories/story';
import {storyActOf} from './raft-acts';
import type {RaftAct} from './raft-acts';

export function actOfCall(server: string, method: string, given: string): OwnAct {
  return storyActOf(raftActOfCall(server, method, given));
}

export function raftActOfCall(server: string, method: string, given: string): RaftAct {
  switch (method) {
    case 'startElection': return {kind: 'stand', server};
    case 'replicate': return {kind: 'replicate', server};
    case 'appoint': {
      const {term} = JSON.parse(given) as {readonly term: number};
      return {kind: 'appoint', server, term};
    }
    default: {
      const {command} = JSON.parse(given) as {readonly command: string};
      return {kind: 'submit', server, command};
    }
  }
}
