/**
 * Freedoms of lab 7: what is saved and sent first, when clients are answered, whom they ask.
 *
 * Read next: lay-over.ts.
 */
import type {Freedom} from './freedom';
import {confirmDiscarded} from './offered-service';

const PERSISTENCE_RULES = 'labs/7-kv/a-persistence.md';
const SERVICE_RULES = 'labs/7-kv/c-service.md';

export const freedoms: readonly Freedom[] = [
  {
    id: 'syncs-each-record', change: 'each record has a sync of its own',
    edits: {'persistence.ts': [
      ['if (vote) this.disk.append(this.vote());', `if (vote) {
      this.disk.append(this.vote());
      this.disk.sync();
    }`],
      ['if (vote || log !== undefined) this.disk.sync();',
        'if (log !== undefined) this.disk.sync();'],
    ]},
  },
  {
    id: 'leader-syncs-first', change: 'a leader syncs its own entries before it sends them, too',
    edits: {'persistence.ts': [[
      '    if (this.areOwnEntries(changes)) return ' +
        'this.saveWhileTheyTravel(changes, outgoing, send);\n', '',
    ]]},
  },
  {
    id: 'last-receiver-first', change: 'messages to the last server leave first',
    edits: {'persistence.ts': [[
      '    for (const message of outgoing) send(message);', `
    const receivers = [...new Set(outgoing.map(({to}) => to))].reverse();
    for (const receiver of receivers) {
      for (const message of outgoing) if (message.to === receiver) send(message);
    }`,
    ]]},
    allowedBy: {page: PERSISTENCE_RULES, says: 'Each server gets its messages in order.'},
  },
  {
    id: 'confirms-what-is-discarded',
    change: 'as in etcd, a request that begins inside a snapshot adds no entries',
    edits: {'replication.ts': [
      confirmDiscarded('Math.min(prevLogIndex + entries.length, state.log.lastIncludedIndex)'),
    ]},
  },
  {
    id: 'answers-late', change: 'a client is answered up to 3 ms later',
    edits: {'kv-server.ts': [[
      'handleRequest(request: KvCommand, respond: (answer: KvAnswer) => void): void {',
      `handleRequest(request: KvCommand, given: (answer: KvAnswer) => void): void {
    let respond = (answer: KvAnswer): void => {
      setTimeout(given, Math.floor(Math.random() * 4), answer);
    };`,
    ]]},
  },
  {
    id: 'refuses-without-leader', change: 'a refusal never names the leader',
    edits: {'kv-server.ts': [[
      'return {ok: false, leaderHint: leaderId === self ? null : leaderId};',
      'return {ok: false, leaderHint: leaderId === self ? null : null};',
    ]]},
    forbiddenBy: {
      page: SERVICE_RULES,
      says: 'A server that refuses a client names the leader, if it knows one.',
    },
  },
  {
    id: 'begins-anywhere', change: 'a client begins with any server but the first',
    edits: {'kv-client.ts': [[
      'this.asked = side.servers[0] ?? \'\';',
      'this.asked = side.servers[1 + Math.floor(Math.random() * (side.servers.length - 1))] ??\n' +
      '      side.servers[0] ?? \'\';',
    ]]},
  },
  {
    id: 'asks-backwards', change: 'a client that is not answered asks the server before',
    edits: {'kv-client.ts': [[
      'servers[(servers.indexOf(this.asked) + 1) % servers.length]',
      'servers[(servers.indexOf(this.asked) + servers.length - 1) % servers.length]',
    ]]},
  },
  {
    id: 'never-is-0', of: '7-kv/c-ticking-client',
    change: 'a client takes the time 0 for "nothing is open"',
    edits: {'kv-client.ts': [
      ['  private nextAtMs = 0;', '  private nextAtMs = 0;\n  private askedAtMs = 0;'],
      ['    if (Date.now() < this.nextAtMs) return;',
        '    if (this.askedAtMs === 0 || Date.now() < this.nextAtMs) return;'],
      ['    if (!isMine || this.operation === undefined) return;',
        '    if (!isMine || this.askedAtMs === 0) return;'],
      ['      this.operation = undefined;', '      this.askedAtMs = 0;'],
      ['    if (this.operation === undefined) return;\n    this.nextAtMs',
        '    if (this.operation === undefined) return;\n    this.askedAtMs = Date.now();\n' +
        '    this.nextAtMs'],
    ]},
    allowedBy: {page: SERVICE_RULES, says: 'A client is given one operation at a time.'},
  },
  {
    id: 'serials-from-the-clock', change: 'a client counts its requests from the date on',
    edits: {'kv-client.ts': [['  private serial = 0;', '  private serial = Date.now();']]},
    forbiddenBy: {
      page: 'harness/raft/kv-messages.ts',
      says: '1 for a client\'s first operation, and one more for each.',
    },
  },
  {
    id: 'late-copies-get-the-last-outcome', change: 'a late copy is not answered with null',
    edits: {'kv-store.ts': [[
      'session.serial === last.serial ? last.outcome : null', 'last.outcome',
    ]]},
    allowedBy: {page: SERVICE_RULES, says: 'It changes nothing, and may return null'},
  },
  {
    id: 'syncs-before-a-rewrite', change: 'a driver does a sync that is due before it rewrites',
    edits: {'driver.ts': [[
      'case \'rewrite\':',
      'case \'rewrite\':\n          await this.sync();\n          if (this.isOver) return;',
    ]]},
  },
  {
    id: 'holds-all-of-a-batch', change: 'messages and answers leave only at the end of a batch',
    edits: {'driver.ts': [
      ['if (this.mustSync) this.held.push(effect);\n          else this.letOut(effect);',
        'this.held.push(effect);'],
      ['    const leaving = this.held;\n    this.held = [];\n' +
        '    for (const effect of leaving) this.letOut(effect);\n', ''],
      ['this.parts.disk.sync());',
        'this.parts.disk.sync());\n    for (const held of this.held.splice(0)) this.letOut(held);'],
    ]},
  },
];
