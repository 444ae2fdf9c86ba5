/** The figures of lab 9's chapter. */
import {ARRIVED} from '../../../feedback/picture/timeline';
import type {Edit} from '../../../../tests/kit/mutants/mutant';
import type {Cells, DiagramWording, LaneMark} from '../diagram-rows';
import type {Figure} from '../figure';
import type {Moment} from '../moment';
import {exchanges} from '../story-lines';

export const page = 'labs/9-paxos/chapter.md';

const FILE = 'paxos/paxos.ts';
const THREE_SERVERS = 'lab 9, race';

const NO_PROMISES: Edit = {find: '  state.promised = ballot;\n', replace: ''};

/** The proposer's own answer is enough, so it sends its own value at once. */
const NO_QUESTIONS: readonly Edit[] = [
  NO_PROMISES,
  {find: '  if (!isMajority(promises.length, servers)) return undefined;\n', replace: ''},
  {find: 'latest?.value ?? state.wanted', replace: 'state.wanted'},
];

const FIRST_VALUE_ONLY: Edit = {
  find: '  if (state.accepted?.ballot !== ballot) {',
  replace: `  if (state.accepted !== null) return {type: 'Refused', ballot, promised: ballot + 1};
  if (state.accepted === null) {`,
};

function proposes(server: string, value: string): string {
  return `${server}: propose {"value":"${value}"}`;
}

/** @param others names with spaces between them. */
function asks(server: string, others: string): string {
  return others.split(' ')
    .map(other => `${server} → ${other} Prepare\n${other} → ${server} Promised`).join('\n');
}

/** The Prepares of a design that asks nobody never arrive. */
function proposesAtOnce(server: string, value: string): string {
  const others = ['S1', 'S2', 'S3'].filter(other => other !== server);
  const losses = others.map(other => `lose ${server} → ${other} Prepare`);
  return [proposes(server, value), ...losses].join('\n');
}

/** Gives one column of the table from top to bottom, such as '1:tea - 3:milk'. */
function column(run: Moment, title: 'promised' | 'accepted' | 'learned'): string {
  const servers = run.servers(() => true).split(' ');
  return servers.map(server => run.state(server).cells?.[title] ?? '-').join(' ');
}

/** Each value has a colour of its own. */
function valueColour(text: string): number {
  return 1 + ['tea', 'milk', 'juice'].findIndex(value => text.includes(value));
}

function wordChange(now: Cells, before: Cells): LaneMark | undefined {
  const {learned = '-', accepted = '-'} = now;
  if (learned !== '-' && learned !== before['learned']) {
    return {kind: 'result', text: `learns ${learned}`, colour: valueColour(learned)};
  }
  if (accepted === '-' || accepted === before['accepted']) return undefined;
  return {kind: 'state', text: `accepts ${accepted}`, colour: valueColour(accepted)};
}

/**
 * The diagram has only the messages that arrive.
 * @param wishes has each server's own value, or a dash.
 * @param omitted matches further messages to leave out, such as 'S1 S2 Prepare ballot=1'.
 */
function ballots(wishes: string, omitted?: RegExp): DiagramWording {
  const roles = wishes.split(' ').map(wish => wish === '-' ? 'acceptor' : `wants ${wish}`);
  return {
    rolesByBox: Object.fromEntries(roles.map((role, n) => [`S${n + 1}`, role])),
    change: wordChange,
    message({from, to, text, end}) {
      if (end?.fate !== ARRIVED || omitted?.test(`${from} ${to} ${text}`)) return undefined;
      const words = text.replace(/ accepted=none| promised=\d+/, '')
        .replace(/(\d) value=/, '$1:')
        .replace(' accepted=', ', has ')
        .replace(/\w+=/, '');
      return {text: words, colour: valueColour(words)};
    },
  };
}

/** The chapter has not yet come to ballots. */
function withoutNumbers(wording: DiagramWording): DiagramWording {
  const strip = <Row extends {readonly text: string}>(row: Row | undefined): Row | undefined =>
    row && {...row, text: row.text.replace(/\d:| \d$/, '')};
  return {
    ...wording,
    message: flight => strip(wording.message(flight)),
    change: (now, before) => strip(wording.change(now, before)),
  };
}

/** The chapter has not yet come to Prepare and Promised. */
function withoutPromises(wording: DiagramWording): DiagramWording {
  return {
    ...wording,
    message(flight) {
      const text = flight.text.replace(/^Prepare.*/, 'Any value yet?')
        .replace(/^Promised.*=none/, 'None');
      return wording.message({...flight, text});
    },
  };
}

export const figures: readonly Figure[] = [{
  name: 'split-vote',
  story: `${THREE_SERVERS}
    # In this design a server accepts the first value that it sees, and no other.
    ${proposesAtOnce('S1', 'tea')}
    ${proposesAtOnce('S2', 'milk')}
    ${proposesAtOnce('S3', 'juice')}
    # Each server proposes a value, and sees its own value first.
    ${exchanges('S1', 'S2 S3')}
    ${exchanges('S2', 'S3')}
    # Every request is refused. No value can ever get a second vote.`,
  flaw: 'a server accepts only the first value',
  mistake: {file: FILE, edits: [...NO_QUESTIONS, FIRST_VALUE_ONLY]},
  view: {...withoutNumbers(ballots('tea milk juice')), isStraight: () => true},
  notes: {S1: 'it has refused milk and juice, and always will'},
  shows: run => column(run, 'accepted') === '1:tea 2:milk 3:juice' &&
    column(run, 'learned') === '- - -' && run.messages.length === 0,
}, {
  name: 'overruled',
  story: `${THREE_SERVERS}
    # In this design a later ballot replaces an earlier one.
    ${proposesAtOnce('S1', 'tea')}
    S1 → S2 Accept
    S2 → S1 Accepted
    lose all messages
    # S1 and S2 accept tea in ballot 1. Tea is chosen, and S1 learns it.
    ${proposesAtOnce('S3', 'milk')}
    S3 → S2 Accept
    S2 → S3 Accepted
    lose all messages
    # S3 has heard nothing. S3 and S2 accept milk in ballot 3, so milk is chosen too.`,
  flaw: 'a proposer does not ask first',
  mistake: {file: FILE, edits: NO_QUESTIONS},
  view: ballots('tea - milk'),
  notes: {S2: 'it accepted tea, and then milk'},
  shows: run => column(run, 'accepted') === '1:tea 3:milk 3:milk' &&
    column(run, 'learned') === 'tea - milk',
}, {
  name: 'ask-first',
  story: `${THREE_SERVERS}
    # In this design a proposer first asks a majority what it has accepted.
    ${proposes('S1', 'tea')}
    ${asks('S1', 'S2')}
    # S1 asks S2, which has accepted nothing. So S1 accepts tea, and sends it out.
    ${proposes('S3', 'milk')}
    ${asks('S3', 'S2')}
    # S3 asks S2, which has still accepted nothing. So S3 accepts milk, and sends it out.
    S1 → S2 Accept
    S2 → S1 Accepted
    # S2 accepts tea in ballot 1, and S1 learns tea.
    S3 → S2 Accept
    S2 → S3 Accepted
    lose all messages
    # S2 accepts milk in ballot 3, and S3 learns milk.`,
  flaw: 'a proposer only asks first',
  mistake: {file: FILE, edits: [NO_PROMISES]},
  at: 'S3 asks S2',
  view: withoutPromises(ballots('tea - milk')),
  notes: {S2: 'it has told both proposers that it has accepted nothing'},
  shows: run => column(run, 'accepted') === '1:tea - 3:milk' && column(run, 'learned') === '- - -',
  prediction: {
    choices: {
      A: run => column(run, 'learned') === 'tea - milk',
      B: run => run.state('S2').cells?.['accepted'] === '1:tea',
      C: run => !column(run, 'learned').includes('tea') && column(run, 'learned').includes('milk'),
    },
    notes: {S2: 'its answer to S3 was true, but did not stay true'},
  },
}, {
  name: 'most-reports',
  story: `lab 9, half-accepted
    # In this design a proposer adopts the value that is reported most often.
    ${proposes('S1', 'tea')}
    ${asks('S1', 'S2 S3')}
    S1 → S2 Accept
    lose all messages
    # Only S1 and S2 accept tea in ballot 1.
    ${proposes('S5', 'milk')}
    ${asks('S5', 'S3 S4')}
    S5 → S3 Accept
    S5 → S4 Accept
    S3 → S5 Accepted
    S4 → S5 Accepted
    lose all messages
    # S3, S4 and S5 have not seen tea. They accept milk in ballot 5, and S5 learns it.
    ${proposes('S1', 'tea')}
    ${asks('S1', 'S2 S3')}
    # S1 starts ballot 6. Its majority reports tea twice and milk once, so it picks tea.
    S1 → S2 Accept
    S1 → S3 Accept
    S2 → S1 Accepted
    S3 → S1 Accepted
    lose all messages
    # S1, S2 and S3 accept tea in ballot 6. Two values are chosen.`,
  flaw: 'a proposer adopts the most frequent value',
  mistake: 'P-most-frequent',
  view: {
    ...ballots('tea - - - milk', /Prepare|Accepted|=none/),
    isStraight: () => true,
  },
  notes: {S1: 'its majority reported 1:tea, 1:tea and 5:milk'},
  shows: run => column(run, 'accepted') === '6:tea 6:tea 6:tea 5:milk 5:milk' &&
    column(run, 'learned') === 'tea - - - milk',
}, {
  name: 'two-ballots',
  story: `${THREE_SERVERS}
    # These servers follow all rules of Paxos.
    ${proposes('S1', 'tea')}
    ${asks('S1', 'S3')}
    lose all messages
    # S1 gets S3's promise for ballot 1. Only S1 itself accepts tea.
    ${proposes('S2', 'milk')}
    ${asks('S2', 'S3')}
    lose all messages
    # S2 gets S3's promise for ballot 2. Only S2 itself accepts milk.
    ${proposes('S3', 'juice')}
    ${asks('S3', 'S1')}
    lose all messages
    # S3 gets S1's promise for ballot 3, and has to adopt tea. Only S3 itself accepts it.
    cut S1 and S3
    cut S2 and S3
    # S3 is cut off.
    ${proposes('S1', 'tea')}
    ${asks('S1', 'S2')}
    # S1 starts ballot 4. The reports are 1:tea and 2:milk.
    ${exchanges('S1', 'S2')}
    lose all messages
    # S1 and S2 accept milk in ballot 4, and both learn it.`,
  at: 'has to adopt tea',
  view: {
    ...ballots('tea milk juice'),
    marks: [{box: 'S3', at: 'S3 is cut off', kind: 'fault', text: 'cut off'}],
  },
  notes: {S3: 'it wanted juice, and had to adopt tea'},
  shows: run => column(run, 'accepted') === '1:tea 2:milk 3:tea' &&
    column(run, 'learned') === '- - -',
  prediction: {
    choices: {
      A: run => column(run, 'learned').includes('tea'),
      B: run => column(run, 'learned') === 'milk milk -',
      C: run => column(run, 'learned') === '- - -',
    },
    notes: {S1: 'it wanted tea, and had to adopt milk'},
  },
}, {
  name: 'duel',
  story: `${THREE_SERVERS}
    # S1 wants tea and S2 wants milk. Only S3 hears from both.
    cut S1 and S2
    ${proposes('S1', 'tea')}
    ${asks('S1', 'S3')}
    # S3 promises ballot 1, and S1 asks it to accept tea.
    ${proposes('S2', 'milk')}
    ${asks('S2', 'S3')}
    S1 → S3 Accept
    S3 → S1 Refused
    # S3 promises ballot 2 first, so it refuses tea.
    ${proposes('S1', 'tea')}
    ${asks('S1', 'S3')}
    S2 → S3 Accept
    S3 → S2 Refused
    # S1 tries again. S3 promises ballot 4, so it refuses milk.
    S1 → S3 Accept
    crash S1
    lose all messages
    # S2 waits, and S3 accepts tea. S1 crashes before it hears that.
    ${proposes('S2', 'milk')}
    ${exchanges('S2', 'S3')}
    lose all messages
    # S2 starts ballot 5. S3 reports 4:tea, so S2 adopts tea, and both learn it.`,
  at: 'it refuses milk',
  view: {...ballots('tea milk -'), rolesByBox: {S1: 'wants tea', S3: 'acceptor', S2: 'wants milk'}},
  notes: {S3: 'it has refused tea, and then milk'},
  shows: run => column(run, 'accepted') === '4:tea 2:milk -' &&
    column(run, 'promised') === '4 2 4' && column(run, 'learned') === '- - -',
  prediction: {
    choices: {
      A: run => column(run, 'learned').includes('milk'),
      B: run => column(run, 'learned') === '- - -',
      C: run => column(run, 'learned') === '- tea tea',
    },
    notes: {S2: 'it has finished the work of its rival'},
  },
}];
