/**
 * Freedoms of lab 13b: when TimeoutNow is sent, and which refusal comes first.
 *
 * Read next: shards.ts.
 */
import type {Freedom} from './freedom';

const TRANSFER = 'members/transfer.ts';
const CONFIGURATION = 'members/configuration.ts';
const SENDS = 'this.server.sendTimeoutNow(target);';

export const freedoms: readonly Freedom[] = [
  {
    id: 'timeout-now-after-an-answer', change: 'TimeoutNow waits for the target’s next answer',
    allowedBy: {page: `skeleton/${TRANSFER}`, says: 'you may also wait'},
    edits: {[TRANSFER]: [['    this.sendIfCaughtUp(target);\n', '']]},
  },
  {
    id: 'timeout-now-twice', change: 'each TimeoutNow is sent twice',
    allowedBy: {page: `skeleton/${TRANSFER}`, says: 'you may send it again'},
    edits: {[TRANSFER]: [[SENDS, `{ ${SENDS} ${SENDS} }`]]},
  },
  {
    id: 'transfer-ends-late', change: 'a transfer is given up 20 ms late',
    edits: {[TRANSFER]: [['settings.electionTimeoutMs);', 'settings.electionTimeoutMs + 20);']]},
  },
  {
    id: 'stands-from-a-timer', change: 'the target stands 1 ms after TimeoutNow',
    edits: {[TRANSFER]: [[
      'if (request.term === this.server.state.currentTerm) this.server.standForElection();',
      'setTimeout(() => {\n' +
      '  if (request.term === this.server.state.currentTerm) this.server.standForElection();\n' +
      '}, 1);',
    ]]},
  },
  {
    id: 'invalid-before-busy', change: 'a promotion that does not fit is never busy',
    allowedBy: {page: `skeleton/${CONFIGURATION}`, says: 'If several reasons apply, return any'},
    edits: {[CONFIGURATION]: [[
      '  if (index > commitIndex)',
      '  if (change.kind === \'promote\' && !learners.includes(change.id)) return \'invalid\';\n' +
      '  if (index > commitIndex)',
    ]]},
  },
];
