/**
 * The warm-up's two rules.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import type {RuleRows} from '../row';

export const WARM_UP_RULES = {
  'warm-up-one-leader': {
    title: 'The warm-up election has more than one winner',
    harm: 'data',
    hint: 'What should a server do if it has already voted?',
    functions: ['warm-up/vote.onVoteForMe'],
    cases: [{
      form: /no majority/,
      hint: 'Does a server wait for a Yes before it leads?',
      functions: ['warm-up/vote.campaign', 'warm-up/vote.onTimeout'],
    }],
  },
  'warm-up-has-a-leader': {
    title: 'The warm-up election ends without a leader',
    harm: 'progress',
    hint: 'Does a server that has not voted yet answer Yes? Its votedFor is null.',
    functions: ['warm-up/vote.onVoteForMe'],
    cases: [{
      form: /no request/,
      hint: 'Messages can get lost. What can a candidate do when nobody answers? ' +
        'If you call campaign, look at its first line.',
      functions: ['warm-up/vote.onTimeout'],
    }, {
      form: /vote lost/,
      hint: 'Does the candidate ask again? If so, what does a server that voted for it answer?',
    }, {
      form: /vote ignored/,
      hint: 'Does a candidate become leader after one Yes, and stay leader?',
      functions: ['warm-up/vote.onYes'],
    }],
  },
} satisfies RuleRows;
