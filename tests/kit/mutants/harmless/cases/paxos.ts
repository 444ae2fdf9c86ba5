/**
 * Harmless variants of lab 9.
 *
 * An acceptor always takes part in its own server's ballot. Otherwise that ballot's number would
 * not reach the disk, and the proposer could use it again after a crash.
 */
import {ALWAYS} from '../conditions';
import type {Cases} from '../variants';

const PLACE = {units: ['9'], file: 'paxos/paxos.ts'};
const REFUSAL = 'return {type: "Refused", ballot, promised: state.promised};';
const IS_OWN = '(server.servers[(ballot - 1) % server.servers.length] === server.id)';
const ANSWERS = {'from itself': 'from === server.id', 'after a refusal': 'state.refusedFor > 0'};
const FIRST = {'in ballot 1': 'ballot === 1'};

export const cases: Cases = {
  handlers: {
    handlePrepare: {
      ...PLACE, before: '  promise(server, ballot);\n  return {type: \'Promised\'',
      omissions: {'refuses others': `if (!${IS_OWN}) ${REFUSAL}`},
      conditions: {
        'after a promise': 'state.promised > 0',
        'after accepting': 'state.accepted !== null',
        'while it proposes': 'state.wanted !== null',
        'after learning': 'state.learned !== null',
      },
    },
    handleAccept: {
      ...PLACE, before: '  if (state.accepted?.ballot !== ballot) {\n',
      omissions: {refuses: REFUSAL},
      conditions: {
        ...ALWAYS,
        ...FIRST,
        'without a promise': 'ballot > state.promised',
        'after accepting': 'state.accepted !== null',
        'its own ballot': IS_OWN,
        'another ballot': `!${IS_OWN}`,
        'an empty value': 'value === ""',
      },
    },
    receivePromised: {
      ...PLACE, before: '  state.promises[from] = accepted;\n',
      omissions: {drops: 'return undefined;'},
      conditions: {...ANSWERS, ...FIRST, 'with a value': 'accepted !== null'},
    },
    receiveAccepted: {
      ...PLACE, before: '  state.accepts[from] = true;\n',
      omissions: {drops: 'return undefined;'},
      conditions: {...ALWAYS, ...ANSWERS},
    },
    receiveRefused: {
      ...PLACE, before: '  server.state.refusedFor = ',
      omissions: {drops: 'return;', 'forgets the promises': 'server.state.promises = {};'},
      conditions: ALWAYS,
    },
    handleLearn: {
      ...PLACE, before: '  server.state.learned = value;\n',
      omissions: {drops: 'return;'},
      conditions: {...ALWAYS, 'before accepting': 'server.state.accepted === null'},
    },
  },
  slips: {},
  samples: [
    {
      variant: 'receivePromised drops with a value', unit: '9', test: 'remembers-promise',
      wasMarkedBy: 'takes-over-accepted-values',
    },
    {
      variant: 'handleAccept refuses an empty value', unit: '9', test: 'empty-value',
      wasMarkedBy: 'same-value-is-learned', says: /^The servers agree on "milk"/,
    },
    {
      variant: 'handlePrepare refuses others after a promise', unit: '9', test: 'duel',
      wasMarkedBy: 'learns-no-value-too-early', says: /which a majority has accepted/,
    },
  ],
};
