/**
 * Finds out from a run how a server came to lead without the votes of a majority.
 *
 * Paper: §5.2.
 * Read next: seen-hints.ts.
 */
import type {BoxId} from '../../host/box';
import {answersEarlierTerm, isElectionWin, lastArrival, shownTerm} from './handled-inputs';
import type {HandledInput, Symptom} from './handled-inputs';

/** The run must end with the win that broke the rule. */
export function findElectionSymptom(
  inputs: readonly HandledInput[], servers: readonly BoxId[],
): Symptom | undefined {
  const term = shownTerm(inputs.at(-1));
  const wins = inputs.filter(handled => isElectionWin(handled) && shownTerm(handled) === term);
  const symptoms = [
    ...servers.map(voter => changedVote(inputs.filter(({server}) => server === voter), wins)),
    ...wins.map(winInNewTerm),
    ...wins.toReversed().map(win => miscount(win, inputs, servers)),
    sharedVoter(wins, inputs),
  ];
  return symptoms.find(symptom => symptom !== undefined);
}

function changedVote(
  ownInputs: readonly HandledInput[], wins: readonly HandledInput[],
): Symptom | undefined {
  const term = shownTerm(wins[0]);
  const votes = ownInputs.filter(handled =>
    shownTerm(handled) === term && wins.some(win => win.server === handled.state['votedFor']));
  const [first] = votes;
  if (first === undefined) return undefined;
  const differs = (handled: HandledInput): boolean =>
    handled.sequence > first.sequence && handled.state['votedFor'] !== first.state['votedFor'];
  if (!votes.some(differs)) return undefined;
  const change = ownInputs.find(differs)!;
  const seen = `${first.server} voted twice in term ${term}.`;
  if (change.input.kind === 'boot') return unsavedVote(seen, first);
  return {
    hint: `${seen} Why did its votedFor change at t=${change.atMs}ms, within that term?`,
    inputs: [change],
  };
}

function unsavedVote(seen: string, vote: HandledInput): Symptom {
  return {
    hint: `${seen} It restarted in between. Is a vote saved before any message leaves, and ` +
      'read back after a crash?',
    inputs: [vote],
  };
}

function winInNewTerm(win: HandledInput): Symptom | undefined {
  const entersTerm = shownTerm(win.previous) < shownTerm(win);
  if (!entersTerm) return undefined;
  return {
    hint: `${win.server} entered term ${shownTerm(win)} and became its leader in one step, ` +
      'before anybody could vote for it in that term. Why did both happen together?',
    inputs: [win],
  };
}

function miscount(
  win: HandledInput, inputs: readonly HandledInput[], servers: readonly BoxId[],
): Symptom | undefined {
  const term = shownTerm(win);
  const arrivals = inputs.filter(handled =>
    handled.server === win.server && handled.input.kind === 'receive' &&
    handled.sequence <= win.sequence && shownTerm(handled) === term);
  if (arrivals.some(({sender}) => sender === undefined)) return undefined;
  const possibleVotes = arrivals.filter(arrival => mayBeVote(arrival, servers));
  const voters = new Set([win.server, ...possibleVotes.map(({sender}) => sender!.server)]);
  const majority = Math.floor(servers.length / 2) + 1;
  if (voters.size >= majority) return undefined;

  const seen = `${win.server} had the votes of at most ${voters.size} of ${servers.length} ` +
    `servers in term ${term}, and a majority is ${majority}.`;
  const outdated = arrivals.filter(answersEarlierTerm)
    .filter(arrival => !isFromVoterOfRival(arrival, servers));
  // With exactly half of the votes, a wrong majority explains the win as well as an old answer.
  const hasHalf = 2 * voters.size === servers.length;
  if (outdated.length > 0 && (!hasHalf || outdated.at(-1) === arrivals.at(-1))) {
    const hint = `${seen} It also got an answer to a request of an earlier term. Did that count?`;
    return {hint, inputs: outdated.toReversed()};
  }
  let question = 'How many votes does it wait for?';
  if (possibleVotes.length + 1 >= majority) question = 'Does it count each voter only once?';
  else if (possibleVotes.at(-1) !== arrivals.at(-1)) question = 'Which answers does it count?';
  return {hint: `${seen} ${question}`, inputs: [arrivals.at(-1) ?? win]};
}

function mayBeVote(arrival: HandledInput, servers: readonly BoxId[]): boolean {
  const sender = arrival.sender!;
  if (answersEarlierTerm(arrival)) return false;
  if (sender.endsInCrash) return true;
  if (shownTerm(sender) < shownTerm(arrival)) return false;
  return !isFromVoterOfRival(arrival, servers);
}

function isFromVoterOfRival({server, sender}: HandledInput, servers: readonly BoxId[]): boolean {
  return servers.some(rival => rival !== server && rival === sender!.state['votedFor']);
}

/** This symptom needs no `votedFor`, which a server does not have to show. */
function sharedVoter(
  wins: readonly HandledInput[], inputs: readonly HandledInput[],
): Symptom | undefined {
  const answers = wins.flatMap(win => lastArrival(win)?.sender ?? []);
  const [first, second] = answers.sort((a, b) => a.sequence - b.sequence);
  if (first === undefined || first.server !== second?.server) return undefined;
  const seen = `Both leaders won with an answer from ${first.server}.`;
  const between = inputs.slice(inputs.indexOf(first), inputs.indexOf(second));
  if (between.some(({server, input}) => server === first.server && input.kind === 'boot')) {
    return unsavedVote(seen, first);
  }
  return {hint: `${seen} Did it vote twice, or did a refusal count?`, inputs: [second]};
}
