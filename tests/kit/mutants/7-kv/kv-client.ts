/** Mistakes in kv-client.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'kv-client.ts', {
  'c-floods-when-refused': {
    mistake: 'Asks again at once when it is refused.',
    harms: 'nothing',
    edits: [['const REST_SHARE = 1 / 4;', 'const REST_SHARE = 0;']],
    caughtBy: ['no-flood', 'no-circles'],
    says: new RegExp(
      'Too many requests: 1001, at most 200 allowed for 1 operation in 2000ms\\.|' +
      'Too many requests: 1430, at most 400 allowed for 1 operation in 2000ms\\.'),
  },
  'c-old-timers-run-on': {
    mistake: 'Sets a new timer for each request, and never clears the one before.',
    harms: 'progress',
    edits: [['    clearTimeout(this.timer);\n', '']],
    caughtBy: ['no-flood', 'no-circles'],
    says: /^C1 has more than 32 timers running .*\(skeleton\/kv-client\.ts:\d+\)/,
  },

  // constructor
  'c-K24-name-as-id': {
    mistake: 'Uses its name as its clientId.',
    harms: 'data',
    edits: [['`${side.self}-${Math.random().toString(36).slice(2, 10)}`', 'side.self']],
    caughtBy: ['own-ids', 'new-life'],
    says: new RegExp(
      'C\\d+ reused its old clientId "C\\d+" — a client needs a new one after every restart\\.|' +
      'Client C\\d+ got "abe" as the outcome of get "x" — it must be "abcde"\\.'),
  },
  'c-K24-one-id-for-all': {
    mistake: 'Uses the same clientId as all other clients.',
    harms: 'data',
    edits: [['`${side.self}-${Math.random().toString(36).slice(2, 10)}`', '\'client\'']],
    caughtBy: ['former-life', 'own-ids'],
    says: new RegExp(
      'Client C\\d+ got "of x" as the outcome of get "y" — it must be "of y"\\.|' +
      'C\\d+ and C\\d+ both have the clientId "client" — each client needs its own\\.'),
  },

  // get
  'c-values-are-parsed': {
    mistake: 'Makes a number of a value that looks like one.',
    harms: 'data',
    edits: [
      ['return this.perform({op: \'get\', key}) as Promise<string | null>;',
       'return this.perform({op: \'get\', key}).then(value => (\n      typeof value === ' +
        '\'string\' && /^\\d+$/.test(value) ? Number(value) as never : value as null));'],
    ],
    caughtBy: ['outcomes-3'],
    says: /C\d+ broke the contract: get .* resolved to 0: it resolves to the value/,
  },

  // set
  'c-set-resolves-to-what-it-is-told': {
    mistake: 'Resolves a set to a text.',
    harms: 'nothing',
    edits: [['.then(() => undefined);', '.then(() => \'OK\' as never);']],
    caughtBy: ['outcomes-4'],
    says: /C\d+ broke the contract: set .* resolved to "OK": it resolves to nothing/,
  },

  // delete
  'c-delete-resolves-to-false': {
    mistake: 'Says of every key that it was not there.',
    harms: 'data',
    edits: [
      ['return this.perform({op: \'delete\', key}) as Promise<boolean>;',
       'return this.perform({op: \'delete\', key}).then(() => false);'],
    ],
    caughtBy: ['outcomes-5'],
    says: /Client C\d+ got false as the outcome of delete "" — it must be true\./,
  },

  // append
  'c-append-resolves-to-its-own-length': {
    mistake: 'Resolves to the length of what it has appended.',
    harms: 'data',
    edits: [
      ['return this.perform({op: \'append\', key, value}) as Promise<number>;',
       'return this.perform({op: \'append\', key, value}).then(() => value.length);'],
    ],
    caughtBy: ['outcomes-8', 'speed'],
    says: new RegExp(
      'Client C\\d+ got 2 as the outcome of append "ab" to "__proto__" — it must be|' +
      'Linearizability is broken: C\\d+\'s append "a" to "x" returned 1'),
  },

  // compareAndSet
  'c-mixes-up-arguments': {
    mistake: 'Asks for a compare-and-set with the value and the expected one exchanged.',
    harms: 'data',
    edits: [
      ['this.perform({op: \'compareAndSet\', key, expected, value})', `
this.perform({
      op: 'compareAndSet', key, expected: value, value: expected ?? '',
    })`],
    ],
    caughtBy: ['outcomes-9'],
    says: /C\d+ sent a request with operation compareAndSet "x" from "a" to "" — it must be/,
  },

  // receive
  'c-takes-any-results': {
    mistake: 'Takes any results for the answer to its question.',
    harms: 'data',
    edits: [
      ['    if (open === undefined || results.serial !== open.request.serial) return;',
       '    if (open === undefined) return;'],
    ],
    caughtBy: ['over-is-over', 'unreliable-one-key'],
    says: new RegExp(
      'Client C\\d+ got "old" as the outcome of get "x" — it must be "new"\\.|' +
      'C\\d+ appended "C\\d+\\.3 " once — but it is missing\\.'),
  },
  'c-takes-results-of-a-former-life': {
    mistake: 'Takes results for its former life for its own.',
    harms: 'data',
    edits: [['    if (results.clientId !== clientId) return;', '    void clientId;']],
    caughtBy: ['former-life'],
    says: /Client C\d+ got "of x" as the outcome of get "y" — it must be "of y"\./,
    golden: true,
  },
  'c-false-is-no-answer': {
    mistake: 'Takes null, false, 0 and empty values for no answer.',
    harms: 'progress',
    edits: [
      ['    if (results.ok) {',
       '    if (results.ok && (results.outcome || open.request.operation.op === \'set\')) {'],
      ['      this.refused(results.leaderHint);',
       '      if (!results.ok) this.refused(results.leaderHint);'],
    ],
    caughtBy: ['outcomes-2', 'outcomes-6'],
    says: new RegExp(
      'No answer to C\\d+, which asked for get "x", within 10000ms of virtual|' +
      'No answer to C\\d+, which asked for delete "x", within 10000ms of virtual'),
    hint: /check results\.ok/,
  },
  'c-hears-the-last-asked-only': {
    mistake: 'Hears only the server it has asked last.',
    harms: 'progress',
    edits: [
      ['    if (results.ok) {', '    if (results.ok && from === this.asked) {'],
      ['      this.refused(results.leaderHint);',
       '      if (!results.ok) this.refused(results.leaderHint);'],
    ],
    caughtBy: ['late-answer'],
    says: /C\d+ ignored an answer that came after it had asked another server — a late/,
  },
  'c-refused-means-null': {
    mistake: 'Takes a refusal for an outcome.',
    harms: 'data',
    edits: [
      [`
    } else if (from === this.asked) {
      this.refused(results.leaderHint);`, `
    } else if (from === this.asked) {
      this.open = undefined;
      open.resolve(null);`],
    ],
    caughtBy: ['refused', 'follows-hints'],
    says: /C\d+ broke the contract: append .* resolved to null: it resolves to the/,
  },

  // perform
  'c-K5-one-number-for-all': {
    mistake: 'Gives all its operations the same number.',
    harms: 'data',
    edits: [['serial: ++this.serial, operation', 'serial: this.serial + 1, operation']],
    caughtBy: ['next-number', 'over-is-over'],
    says: new RegExp(
      'C\\d+ sent a request with serial 1 — it must be 2\\.|' +
      'Client C\\d+ got "old" as the outcome of get "x" — it must be "new"\\.'),
  },
  'c-counts-from-another-number': {
    mistake: 'Gives every other number to an operation.',
    harms: 'nothing',
    edits: [['serial: ++this.serial, operation', 'serial: this.serial += 2, operation']],
    caughtBy: ['next-number'],
    says: /C\d+ sent a request with serial 2 — it must be 1\./,
  },
  'c-K14-forgets-the-leader': {
    mistake: 'Begins each operation with the first server.',
    harms: 'nothing',
    edits: [['      this.ask(this.asked);', '      this.ask(this.side.servers[0] ?? this.asked);']],
    caughtBy: ['stays', 'speed'],
    says: new RegExp(
      'Too many requests: 9, at most 3 allowed for 3 operations\\.|' +
      'Too many requests: 120, at most 60 allowed for 60 operations\\.'),
  },

  // ask
  'c-K13-gives-up-after-a-while': {
    mistake: 'Gives up after ten requests.',
    harms: 'progress',
    edits: [
      ['    this.side.send(server, {type', `
    if (++this.tries > 10) return;
    this.side.send(server, {type`],
      ['  private serial = 0;', `
  private serial = 0;
  private tries = 0;`],
      [`
    this.hintsFollowed = 0;
    return`, `
    this.hintsFollowed = 0;
    this.tries = 0;
    return`],
    ],
    caughtBy: ['hears-nothing'],
    says: /No request to S\d within 3000ms of virtual time\./,
  },
  'c-K5-new-number-for-a-retry': {
    mistake: 'Gives each retry a number of its own.',
    harms: 'data',
    edits: [
      ['    this.side.send(server, {type: \'KvRequest\', ...this.open.request});', `
    if (this.sent) this.open.request = {...this.open.request, serial: ++this.serial};
    this.sent = true;
    this.side.send(server, {type: 'KvRequest', ...this.open.request});`],
      ['  private serial = 0;', `
  private serial = 0;
  private sent = false;`],
      ['  readonly request: KvRequest;', '  request: KvRequest;'],
      [`
    this.hintsFollowed = 0;
    return`, `
    this.hintsFollowed = 0;
    this.sent = false;
    return`],
    ],
    caughtBy: ['hears-nothing', 'refused'],
    says: /C\d+ sent a request with serial 2 — it must be 1\./,
  },
  'c-asks-everybody': {
    mistake: 'Asks all servers at once.',
    harms: 'nothing',
    edits: [
      ['    this.side.send(server, {type: \'KvRequest\', ...this.open.request});', `
    for (const one of this.side.servers) {
      this.side.send(one, {type: 'KvRequest', ...this.open.request});
    }`],
    ],
    caughtBy: ['stays', 'speed'],
    says: new RegExp(
      'Too many requests: 9, at most 3 allowed for 3 operations\\.|' +
      'Too many requests: 180, at most 60 allowed for 60 operations\\.'),
  },
  'c-new-id-for-a-retry': {
    mistake: 'Draws a new clientId for each request.',
    harms: 'data',
    edits: [
      ['    this.side.send(server, {type: \'KvRequest\', ...this.open.request});', `
    this.clientId = \`\${this.side.self}-\${Math.random()}\`;
    this.side.send(server, {
      type: 'KvRequest', ...this.open.request, clientId: this.clientId,
    });`],
      ['  private readonly clientId: string;', '  private clientId: string;'],
    ],
    caughtBy: ['hears-nothing', 'refused'],
    says: /C\d+ sent a request with clientId "C\d+-0\.7005030633881688" — it must be/,
  },
  'c-never-asks-again': {
    mistake: 'Waits for results for ever.',
    harms: 'progress',
    edits: [
      ['    this.wake(() => this.askNext(), this.side.requestTimeoutMs);', '    this.wake();'],
    ],
    caughtBy: ['hears-nothing', 'late-answer'],
    says: new RegExp(
      'No request to S\\d within 3000ms of virtual time\\.|' +
      'No request to any server within 1000ms of virtual time\\.'),
  },

  // askNext
  'c-believes-hints-for-ever': {
    mistake: 'Goes back to where a hint pointed when it hears nothing there.',
    harms: 'progress',
    edits: [
      [`
    this.hintsFollowed = 0;
    this.ask(servers[`, `
    const hint = this.hint;
    if (hint !== undefined) return this.ask(hint);
    this.ask(servers[`],
      ['      this.hintsFollowed++;', `
      this.hintsFollowed++;
      this.hint = leaderHint;`],
      ['  private hintsFollowed = 0;', `
  private hintsFollowed = 0;
  private hint: ServerId | undefined;`],
    ],
    caughtBy: ['follows-hints'],
    says: /No request to S\d within 3000ms of virtual time\./,
  },
  'c-K13-one-server-for-ever': {
    mistake: 'Asks the same server again and again.',
    harms: 'progress',
    edits: [
      ['servers[(servers.indexOf(this.asked) + 1) % servers.length]',
       'servers[servers.indexOf(this.asked) % servers.length]'],
    ],
    caughtBy: ['hears-nothing', 'refused'],
    says: new RegExp(
      'No request to S\\d within 3000ms of virtual time\\.|' +
      'No answer to C\\d+, which asked for append "a" to "x", within 5000ms of'),
    golden: true,
  },
  'c-asks-two-of-three': {
    mistake: 'Never comes back to the server it asked first.',
    harms: 'progress',
    edits: [
      ['servers[(servers.indexOf(this.asked) + 1) % servers.length]',
       'servers[servers.indexOf(this.asked) % (servers.length - 1) + 1]'],
    ],
    caughtBy: ['hears-nothing'],
    says: /No request to S\d within 3000ms of virtual time\./,
  },

  // refused
  'c-K13-gives-up-when-refused': {
    mistake: 'Gives up when a server refuses.',
    harms: 'progress',
    edits: [
      ['  private refused(leaderHint: ServerId | null): void {', `
  private refused(leaderHint: ServerId | null): void {
    this.open?.reject(new Error('refused'));`],
      ['  resolve(outcome: KvOutcome): void;', `
  resolve(outcome: KvOutcome): void;
  reject(error: Error): void;`],
      [`
    return new Promise(resolve => {
      this.open = {request: {clientId, serial: ++this.serial, operation}, resolve};`, `
    return new Promise((resolve, reject) => {
      this.open = {request: {clientId, serial: ++this.serial, operation}, resolve, reject};`],
    ],
    caughtBy: ['refused', 'follows-hints'],
    says: /C\d+ broke the contract: append .* was rejected with Error: refused: a/,
  },
  'c-K16-refused-means-not-done': {
    mistake: 'Takes a refusal for a no, and asks with a new number.',
    harms: 'data',
    edits: [
      ['    const isUseful =', `
    if (this.open !== undefined) {
      this.open.request = {...this.open.request, serial: ++this.serial};
    }
    const isUseful =`],
      ['  readonly request: KvRequest;', '  request: KvRequest;'],
    ],
    caughtBy: ['refused', 'unreliable-one-key'],
    says: new RegExp(
      'C\\d+ sent a request with serial 2 — it must be 1\\.|' +
      'C\\d+ appended "C\\d+\\.5 " once — but it appears twice\\.'),
    golden: true,
  },
  'c-ignores-hints': {
    mistake: 'Goes to the next server, wherever a refusal points.',
    harms: 'nothing',
    edits: [
      ['const isUseful = leaderHint !== null && leaderHint !== this.asked;',
       'const isUseful = leaderHint === this.asked && leaderHint !== null;'],
    ],
    caughtBy: ['follows-hints'],
    says: /C\d+ asked S\d — the refusal named S\d as leader\./,
    hint: /Does the client remember which server/,
  },
  'c-runs-in-circles': {
    mistake: 'Follows hints for ever, without a rest.',
    harms: 'nothing',
    edits: [
      ['isUseful && this.hintsFollowed < this.side.servers.length',
       'isUseful && this.hintsFollowed < Infinity'],
    ],
    caughtBy: ['no-circles'],
    says: /Too many requests: 2001, at most 400 allowed for 1 operation in 2000ms\./,
  },
});
