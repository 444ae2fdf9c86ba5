/**
 * Follows a vote back to a restart that paired it with a term in which it was never cast.
 *
 * Paper: Figure 2, "Persistent state on all servers".
 * Promises: it reads no records. Such a vote can be harmless, so it is only blamed if the server
 * went on to grant it, in the term of the latest leader.
 * Read next: lost-in-restart.ts, for values that a restart loses.
 */
import type {Origin} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import type {Fields} from '../../../world/notation';
import {firstFound} from './failed-cluster';
import type {FailedCluster} from './failed-cluster';
import {reported} from './turns';
import type {Turn} from './turns';

export function inventedVote({turns, steps, leader}: FailedCluster): Origin | undefined {
  if (leader === undefined) return undefined;
  const term = leader.state.currentTerm;
  const isTheVote = (state: Fields): boolean =>
    state['currentTerm'] === term && state['votedFor'] === leader.id;
  const restarts = turns.filter(turn =>
    turn.input.kind === 'boot' && isTheVote(reported(turn, 'fields')));
  return firstFound(restarts, restart => {
    const {box, atMs, sequence} = restart;
    const before = turns.filter(turn => turn.box === box && turn.sequence < sequence);
    const states = statesAfter(before);
    // A long trace has lost its first steps, and the vote may have been cast in those.
    const isTermTraced = states.some(state =>
      Number(state['currentTerm']) < term && 'votedFor' in state);
    if (!isTermTraced || states.some(isTheVote)) return undefined;
    const isGranted = turns.some(turn =>
      turn.box === box && turn.sequence > sequence && grantsVote(turn, term));
    const crash = steps.findLast(step =>
      step.kind === 'crash' && step.box === box && step.sequence < sequence);
    if (!isGranted || crash === undefined) return undefined;
    return {
      text: `${box} crashed at t=${crash.atMs}ms. It restarted at t=${atMs}ms with a vote for ` +
        `${leader.id} in term ${term} that it had never cast, and then granted that vote.`,
      hint: 'Are the term and the vote in one record, so that a crash cannot separate them? Does ' +
        'restore take both from the same record?',
      functions: ['persistence.answer', 'persistence.restore'],
      steps: [before.at(-1)!.sequence],
    };
  });
}

function statesAfter(turns: readonly Turn[]): readonly Fields[] {
  let state: Fields = {};
  return turns.map(turn => {
    if (turn.input.kind === 'boot') state = {currentTerm: 0, votedFor: null};
    state = {...state, ...reported(turn, 'fields')};
    return state;
  });
}

function grantsVote({effects}: Turn, term: number): boolean {
  return effects.filter(effect => effect.kind === 'send')
    .map(({message}) => fieldsOf(message) ?? {})
    .some(fields => fields['voteGranted'] === true && fields['term'] === term);
}
