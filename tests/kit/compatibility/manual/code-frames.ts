/**
 * Makes a whole file of each code example, by adding what its page leaves to the reader.
 *
 * Read next: code.long.spec.ts, which compiles and runs these files.
 */

export interface CodeFrame {
  /** Recognizes the example. */
  readonly fits: RegExp;
  /** The file's path in a folder that looks like the kit. Default: 'example.ts'. */
  readonly file?: string;
  readonly complete?: (example: string) => string;
  /** The words for `flotilla`. Default: Node.js runs the file. */
  readonly command?: readonly string[];
  readonly prints: RegExp;
}

const VOTE_PROTOCOL = `
import {wordsOf} from 'flotilla/harness/scenario/language';
import {protocol as vote} from 'flotilla/tests/kit/protocols/small-vote/index';
const protocol: typeof vote = {...vote, searched: (...given) => ({
  ...vote.searched!(...given),
  goals: ['a decision'],
  goalsOf: ({effects}) => effects.some(({kind}) => kind === 'changed') ? ['a decision'] : [],
})};
`;

const RUN_ON_REFERENCE = ['run', 'example.ts', '--subject', 'reference'];

const COURSE_TEST = {
  file: 'tests/1-log/example.spec.ts',
  command: ['test', '1', '--grep', ' our own'],
  prints: /\n1 passed, 0 failed/,
};

const TIMING_TEST = {
  ...COURSE_TEST,
  file: 'tests/6-timing/example.spec.ts',
  command: ['test', '6', '--grep', 'my tests'],
};

export const CODE_FRAMES: readonly CodeFrame[] = [
  {fits: /^lab\(1, /m, ...COURSE_TEST},
  {fits: /^lab\(6, /m, ...TIMING_TEST},
  {
    fits: /^scenario\([^]*checkOneLeader/,
    ...TIMING_TEST,
    // The README shows one of the kit's own tests, whose name is taken.
    complete: example => `
      import {lab, scenario, section} from 'flotilla/scenario';
      lab(6, 'timing', () => section('§5.2', 'my tests', () => {
        ${example.replace('one-still-hears', 'from-the-readme')}
      }));`,
  },
  {
    fits: /^await cluster\.appoint/,
    prints: COURSE_TEST.prints,
    file: 'tests/4-commit/example.spec.ts',
    command: ['test', '4', '--grep', 'my tests'],
    complete: example => `
      import {lab, scenario, section} from 'flotilla/scenario';
      lab(4, 'commit', () => section('§5.3', 'my tests', () => {
        scenario('it commits', {points: 1, servers: 3}, async ({cluster}) => {${example}});
      }));`,
  },
  {
    fits: /^export function handleRequestVote/,
    complete: example => `
      import {todo} from '#raft';
      import type {RaftServer, RequestVoteArguments, RequestVoteResults} from '#raft';
      ${example}
      console.log(typeof handleRequestVote);`,
    command: RUN_ON_REFERENCE,
    prints: /^function$/m,
  },
  {
    fits: /^scenario\(.*isSearched/,
    ...COURSE_TEST,
    complete: example => `${VOTE_PROTOCOL}
      import {lab, section} from 'flotilla/scenario';
      const {scenario} = wordsOf(protocol);
      lab(1, 'log', () => section('§5.3', 'our own', () => {${example}}));`,
  },
  {
    fits: /wordsOf\(protocol\)/,
    complete: example => `${VOTE_PROTOCOL}${example} console.log(typeof scenario, typeof table);`,
    prints: /^function function$/m,
  },
  {fits: /'flotilla\/simulator';\s+export function boot/, file: 'ping.ts', prints: /^$/},
  {fits: /new World\(/, file: 'main.mjs', prints: /^\d+ B got ping\n[^]*\d+ A got pong\n$/},
  {
    fits: /^export function boot.*\{$/,
    complete: example => `
      import type {Guest, GuestContext} from 'flotilla/simulator';
      import type {DoTask, Done, JobSettings, WorkerStarted}
        from 'flotilla/harness/guests/mapreduce/messages';
      ${example}
        return {receive: (_from, task) => context.log(task.type), call() {}};
      }`,
    prints: /^$/,
  },
  {
    fits: /acrossBox<Order>/,
    complete: example => `
      import {acrossBox} from 'flotilla/harness/host/json';
      import type {Json} from 'flotilla/harness/raft/index';
      interface Order {to: string; count: number}
      const order: Order = {to: 'S1', count: 1};
      const args: Json = {to: 'S2', count: 2};
      ${example}
      console.log(to, String(count), JSON.stringify(json));`,
    prints: /^S2 2 \{"to":"S1","count":1\}$/m,
  },
  {
    fits: /^'[\w-]+': \{\s+(?:title|harm):/,
    complete: example => `
      import type {RuleRows} from 'flotilla/harness/scenario/rules/row';
      import {userOf} from 'flotilla/harness/world/lab-failure';
      const rows: RuleRows = {${example}};
      console.log(JSON.stringify(rows));`,
    prints: /"functions":\[.*timing/,
  },
  {
    fits: /new HistoryRecorder/,
    complete: example => `
      import {expectLinearizable} from 'flotilla/harness/linearizability/check-history';
      import {HistoryRecorder} from 'flotilla/harness/linearizability/history';
      import {kvModel} from 'flotilla/harness/linearizability/kv-model';
      import type {KvInput, KvOutput} from 'flotilla/harness/linearizability/kv-model';
      const nowMs = 1;
      const factsOfServers = [{who: 'S1', what: 'applied nothing'}];
      try {${example}} catch (error) { console.log(String(error)); }`,
    // The example reads a value that nobody wrote.
    prints: /Linearizability is broken/,
  },
  {
    fits: /^describe\(/m,
    file: 'example.test.ts',
    command: ['run', 'example.test.ts', '--subject', 'reference'],
    prints: /\b[1-9] passing/,
  },
  {fits: /reachableStates\(crossing\)/, command: RUN_ON_REFERENCE, prints: /\b130\b/},
  {
    fits: /sinon\.spy\(log/,
    complete: example => `
      import {expect} from 'chai';
      import {RaftLog} from '#solution/log';
      const log = new RaftLog();
      function repair(follower: RaftLog): void {
        let index = 2;
        while (!follower.appendEntries(index, Math.min(index, 1), [])) index--;
      }
      ${example}
      console.log('repaired');`,
    command: RUN_ON_REFERENCE,
    prints: /repaired/,
  },
  {
    fits: /^await run\.setUp\(/,
    complete: example => `
      import {CaseRun} from 'flotilla/harness/guests/direct/case-run';
      import {between} from 'flotilla/harness/guests/direct/direct-test';
      const sent: string[] = [];
      const client = {get: (key: string) => sent.push(key)};
      async function runCase(run: CaseRun): Promise<void> {
        ${example}
        console.log('the set-up has worked');
      }
      void runCase(new CaseRun());`,
    command: RUN_ON_REFERENCE,
    prints: /the set-up has worked/,
  },
  {
    fits: /run\.count\(/,
    complete: example => `
      import {CaseRun} from 'flotilla/harness/guests/direct/case-run';
      const run = new CaseRun();
      const records: string[] = [];
      ${example}
      disk.append('r1');
      console.log(records);`,
    command: RUN_ON_REFERENCE,
    prints: /r1/,
  },
];
