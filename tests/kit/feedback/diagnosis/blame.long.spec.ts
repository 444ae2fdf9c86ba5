/**
 * A function or a line is blamed only with proof. Without proof, a report lists suspects.
 *
 * Read next: harness/feedback/diagnosis/fix-first.ts.
 */
import {expect} from 'chai';
import {functionToFix, openSearch} from '../../../../harness/feedback/diagnosis/fix-first';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Reach} from '../../../../harness/host/reach';
import {Watchdog} from '../../../../harness/host/limits/watchdog';
import {readSuspects} from '../../../../harness/feedback/failure/failure-card';
import {findProblems} from '../../../../harness/feedback/report/problems';
import {
  runUnselectedDirectTests,
} from '../../../../harness/feedback/progress/unselected-direct-tests';
import {isTableOrStory} from '../../../../harness/scenario/reruns/bounded-runs';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {judgedAs} from '../../../../harness/scenario/diagnosis';
import type {FixFirstSearch, FunctionToFix} from '../../../../harness/scenario/diagnosis';
import {findNamed} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {registry} from '../../../../harness/scenario/registry';
import {RerunBudget} from '../../../../harness/scenario/reruns/rerun-budget';
import {resultOf} from '../../../../harness/scenario/results';
import {computedOnce} from '../../../../harness/system/computed-once';
import {copyOf, edit, flotilla} from '../../cli/run-flotilla';
import type {Freedom} from '../../freedoms/freedom';
import {layOver} from '../../freedoms/lay-over';
import {lineOf} from '../../host/broken-subject';

interface Draft {
  readonly lab: string;
  readonly edits: Freedom['edits'];
  /** The default is the lab's direct tests. */
  readonly selects?: (test: ScenarioDefinition) => boolean;
  readonly isSelection?: boolean;
  readonly search?: Partial<FixFirstSearch>;
}

const KEEPS_LEADER = ['state.leaderId = null;', ''] as const;
const COUNTS_HALF = ['size > server.servers', 'size >= server.servers'] as const;
const NEVER_WINS = ['state.votesGranted.add(from);', ''] as const;

function isDirect({options}: ScenarioDefinition): boolean {
  return options.isUngraded === true;
}

async function diagnose<Answer>(
  {lab, edits, selects = isDirect, isSelection = false, search}: Draft,
  question: (...asked: Parameters<typeof openSearch>) => Promise<Answer>,
): Promise<Answer> {
  const id = JSON.stringify(edits);
  const subject = layOver({id, change: id, edits});
  const watchdog = Watchdog.start();
  const plainHost = new InProcessHost({watchdog});
  const host = new InProcessHost({watchdog, reach: new Reach()});
  try {
    const testsByResult = new Map<ScenarioResult, ScenarioDefinition>();
    for (const test of registry.homeScenariosOf(findNamed(lab)).filter(selects)) {
      testsByResult.set(await resultOf(test, {subject, host: plainHost, explain: false}), test);
    }
    const [worst] = findProblems([...testsByResult.keys()]);
    const problem = worst!.failures.map(result => testsByResult.get(result)!);
    const judged = [...testsByResult].map(([{shown}, test]) => judgedAs(test, shown));
    return await question(judged, subject,
      {host, plainHost, watchdog, problem, isSelection, ...search});
  } finally {
    await Promise.all([plainHost.close(), host.close(), watchdog?.stop()]);
  }
}

async function blame(draft: Draft): Promise<FunctionToFix & {readonly name: string}> {
  const found = await diagnose(draft, functionToFix) as FunctionToFix;
  return {...found, name: found.place.split(' ')[0]!};
}

function listNames({place, otherPlaces = []}: FunctionToFix): readonly string[] {
  return [place, ...otherPlaces].map(suspect => suspect.split(' ')[0]!);
}

describe('a direct test of one function', () => {
  it('names that function without the runs that the grader\'s ranking needs', async () => {
    const wrong = ['lastLogTerm: log.lastTerm', 'lastLogTerm: log.entryAt(1)?.term ?? 0'] as const;
    const draft = {lab: '7b', edits: {'election.ts': [wrong]}, isSelection: true};
    const [atHome, inGrader] = [new RerunBudget(), new RerunBudget()];
    const found = await blame({...draft, search: {budget: atHome}});
    await blame({...draft, search: {budget: inGrader, watchdog: undefined}});

    expect([found.name, found.isUnsure]).to.deep.equal(['requestVoteFor', true]);
    expect(atHome.spent).to.be.below(inGrader.spent / 2);
  });
});

describe('an edit that keeps a function from running', () => {
  const FORGETS_SYNC = {
    lab: '7a', edits: {'persistence.ts': [[
      'send(message));\n    this.appendChanges(changes);',
      'send(message));\n    if (changes.log) this.disk.append(changes.log as LogRecord & Json);',
    ]]},
  } as const;

  it('lists the function and the condition, without proof or a line', async () => {
    const found = await blame(FORGETS_SYNC);

    expect(listNames(found).slice(0, 3))
      .to.deep.equal(['answer', 'areOwnEntries', 'saveWhileTheyTravel']);
    expect([found.isUnsure, found.line]).to.deep.equal([true, undefined]);
  });

  it('puts the function first if the student has changed it', async () => {
    const unchanged = new Set(['persistence.ts answer', 'persistence.ts areOwnEntries']);
    const found = await blame({...FORGETS_SYNC, search: {history: {unchanged, ofStep: new Set()}}});

    expect(found.name).to.equal('saveWhileTheyTravel');
    expect(listNames(found)).to.include('areOwnEntries');
  });

  it('is no proof if it reads another getter, and so leaves the wrong one unused', async () => {
    const found = await blame({lab: '7a', edits: {'persistence.ts': [[
      'return {currentTerm, votedFor};\n  }',
      'return {currentTerm: this.savedTerm, votedFor};\n  }\n\n' +
        '  get term() { return this.server.state.currentTerm; }\n\n' +
        '  get savedTerm() { return Math.min(this.term, 1); }',
    ]]}});

    expect([found.isUnsure, found.line]).to.deep.equal([true, undefined]);
    expect(listNames(found).slice(0, 3)).to.include.members(['vote', 'savedTerm']);
  });

  it('leads to a wrong majority in a helper, although becomeLeader is new too', async () => {
    const history = {unchanged: new Set<string>(), ofStep: new Set<string>()};
    const found = await blame({lab: '5', search: {history}, edits: {'election.ts': [
      ['state.votesGranted.size > server.servers.length / 2) becomeLeader(server);\n}',
        'hasWon(server)) becomeLeader(server);\n}\n\nfunction hasWon(server: RaftServer) {\n' +
        '  return server.state.votesGranted.size >= server.servers.length / 2;\n}'],
    ]}});

    expect([found.name, found.isUnsure]).to.deep.equal(['hasWon', true]);
    expect(found.remark).to.include(`Look near line ${found.line}, in hasWon.`);
    expect(listNames(found)).to.include('becomeLeader');
  });
});

describe('a flood', () => {
  it('is blamed on the sender before the pure helpers that it asks', async () => {
    const unchanged = new Set(['resultsReceived', 'sendTo', 'onHeartbeat', 'leadershipBegan']
      .map(name => `timing.ts ${name}`));
    const found = await blame({
      lab: '6', search: {history: {unchanged, ofStep: new Set(['timing.ts isWaitingFor'])}},
      selects: ({title}) => title.startsWith('leadershipBegan sends AppendEntries'),
      edits: {'timing.ts': [['hasMore && !this.isWaitingFor(from)) this.sendTo(from);',
        '!this.isWaitingFor(from)) for (const other of this.followers) this.sendTo(other);']]},
    });
    const names = listNames(found);

    expect(names).to.include('isWaitingFor');
    expect(names.slice(0, names.indexOf('isWaitingFor'))).to.include('resultsReceived');
  });
});

describe('a count of a direct test', () => {
  const REPLY = 'if (hasMore && !this.isWaitingFor(from)) this.sendTo(from);';
  const WRONG_REPLIES = {
    'a loop': 'while (hasMore) this.sendTo(from);',
    'a flood that multiplies': 'for (const other of this.followers) {\n' +
      'this.sendTo(other);\nthis.sendTo(other);\n}',
  };

  for (const [kind, reply] of Object.entries(WRONG_REPLIES)) {
    it(`blames ${kind} on its cause, and not on the helper that sends`, async () => {
      const found = await blame({
        lab: '6', edits: {'timing.ts': [[REPLY, reply]]},
        selects: ({name}) => name === 'direct-heartbeats-carry',
      });

      expect(found.name).to.equal('resultsReceived');
    });
  }

  it('does not blame a helper whose own loop has ended', async () => {
    const send = 'this.server.sendAppendEntries(follower);';
    const found = await blame({
      lab: '6', selects: ({name}) => name === 'direct-heartbeats-carry',
      edits: {'timing.ts': [
        [REPLY, WRONG_REPLIES['a loop']], [send, `for (let i = 0; i < 2; i++) void i;\n${send}`],
      ]},
    });

    expect(found.name).to.equal('resultsReceived');
  });
});

describe('the failure of a direct test', () => {
  it('is proof if it ran only one function', async () => {
    const found = await blame({
      lab: '1', selects: ({name}) => name === 'first-lastindex',
      edits: {'log.ts': [['return this.lastIncludedIndex + this.entries.length;', 'return 7;']]},
    });

    expect(found.name).to.equal('lastIndex');
    expect(found).to.not.have.any.keys('isUnsure', 'otherPlaces', 'line');
  });

  it('only suspects its function if the set-up ran the student\'s log too', async () => {
    const found = await blame({lab: '5', edits: {'election.ts': [KEEPS_LEADER, COUNTS_HALF]}});

    expect([found.name, found.isUnsure]).to.deep.equal(['becomeCandidate', true]);
    expect(found.remark).to.include('no other function of this lab');
  });

  it('keeps its function among the suspects, although coverage points to others', async () => {
    const found = await blame({lab: '6', edits: {'reads.ts': [['this.server.append(null)', '0']]}});

    expect([found.place, ...found.otherPlaces ?? []].join()).to.include('leadershipBegan');
  });

  it('names a function that is empty', async () => {
    const body = 'if (term > server.state.currentTerm) becomeFollower(server, term);';
    const selects = ({name}: ScenarioDefinition): boolean => name === 'first-observeterm';

    expect((await blame({lab: '3', selects, edits: {'terms.ts': [[body, '']]}})).name)
      .to.equal('observeTerm');
  });

  it('names the helper that threw, but not the log that refused an argument', async () => {
    const edits = {'commit.ts': [
      ['state.log.entryAt(index)', 'entryOf(server, index)'],
      ['export function advance', 'function entryOf(server: RaftServer, index: number) {\n' +
        '  return server.state.log.entryAt(index / 7);\n}\n\nexport function advance'],
    ]} as const;

    expect((await blame({lab: '4', edits})).name).to.equal('entryOf');
  });

  it('gets a line from an edit, although another function is wrong too', async () => {
    const right = 'lastLogIndex >= state';
    const found = await blame(
      {lab: '5', edits: {'election.ts': [[right, 'lastLogIndex > state'], COUNTS_HALF]}});

    expect([found.name, found.isUnsure]).to.deep.equal(['handleRequestVote', true]);
    expect(found.remark).to.include(`Look near line ${lineOf('election.ts', right)}.`);
  });

  it('gets no line if another test of its function still fails with the edit', async () => {
    const unobserved = ['observeTerm(server, results.term);', ''] as const;
    const found = await blame({lab: '5', edits: {'election.ts': [COUNTS_HALF, unobserved]}});

    expect([found.name, found.line]).to.deep.equal(['receiveRequestVoteResults', undefined]);
  });

  it('gets no line if edits of two lines make up for each other', async () => {
    const edits = {'terms.ts': [[
      'if (term > server.state.currentTerm) becomeFollower(server, term);',
      'const gap = server.state.currentTerm - term;\n  if (gap === 0) return;\n' +
        '  const isOld = gap > 0;\n  if (isOld !== false) becomeFollower(server, term);',
    ]]} as const;
    const found = await blame({lab: '3', edits});

    expect(found.name).to.equal('observeTerm');
    expect(found).to.not.have.any.keys('isUnsure', 'line');
  });

  const EARLIER_MISTAKES = [
    ['3', 1, 'log.ts', 'if (index === 0) return 0;', 'return 7;'],
    ['5', 3, 'terms.ts', 'state.nextIndex = {};', 'server.resetElectionTimer();'],
  ] as const;
  for (const [lab, earlier, file, right, wrong] of EARLIER_MISTAKES) {
    it(`in lab ${lab} waits for its cause in ${file}`, async () => {
      const found = await diagnose({lab, edits: {[file]: [[right, wrong]]}}, openSearch);

      expect(found).to.have.nested.property('earlierLab.lab.number', earlier);
    });
  }
});

describe('a mistake that shows in another function of its step', () => {
  const ENTRY_AT = 'return this.entries[this.positionOf(index)];';
  const TERM_AT = 'this.entries[this.positionOf(index)]?.term';
  const LAST_TERM = 'this.entries.at(-1)?.term';
  const SPLICES = ['slice(this.positionOf(index));', 'splice(this.positionOf(index));'] as const;

  /** Each row has a lab, the wrong function, and the edits. */
  const NAMED_FIRST: readonly (readonly [string, string, Draft['edits']])[] = [
    ['1', 'entriesFrom', {'log.ts': [SPLICES]}],
    ['1', 'entryAt', {'log.ts': [[ENTRY_AT, 'return this.entries.splice(index - 1, 1)[0];']]}],
    ['1', 'termAt', {'log.ts': [
      [TERM_AT, 'this.entries[index]?.term'], [LAST_TERM, 'this.termAt(this.lastIndex)'],
    ]}],
    ['2', 'receive', {'network.ts': [['this.arrived.shift()', 'this.arrived.pop()']]}],
  ];
  for (const [lab, name, edits] of NAMED_FIRST) {
    it(`is looked for in ${name} first`, async () => {
      const selects = (test: ScenarioDefinition): boolean =>
        isDirect(test) && !test.name.includes('long');

      expect((await blame({lab, edits, selects})).name).to.equal(name);
    });
  }

  it('has that function among the suspects, if only the other one shows it', async () => {
    const found = await blame({
      lab: '9', selects: ({name}) => name === 'direct-reports-again',
      edits: {'paxos/paxos.ts': [['state.accepted = {ballot, value};', '']]},
    });

    expect([found.place, ...found.otherPlaces ?? []].join()).to.include('handleAccept');
  });

  it('makes the tested function only a suspect, because it calls the wrong one', async () => {
    const found = await blame({
      lab: '1', selects: ({name}) => name === 'direct-lastterm',
      edits: {'log.ts': [[TERM_AT, '1'], [LAST_TERM, 'this.termAt(this.lastIndex)']]},
    });

    expect([found.name, found.isUnsure]).to.deep.equal(['lastTerm', true]);
  });

  it('gets code that includes the reading which changed the log', async () => {
    const subject = layOver({id: 'splices', change: 'splices', edits: {'log.ts': [SPLICES]}});
    const host = new InProcessHost();
    const test = registry.find(findNamed('1').lab, 'conflict-1');
    const {shown} = await resultOf(test, {subject, host, explain: false});
    await host.close();

    expect(shown.failure!.parts.claim).to.include('reading must not change the log');
    expect(shown.failure!.parts.code!.at(-2)).to.match(/^log\.entriesFrom\(1\);/);
  });
});

describe('a mistake in a helper of the tested code', () => {
  const LACKS_STORE = ['this.values.set(key, value);', ''] as const;
  const isOfStore = (test: ScenarioDefinition): boolean =>
    isDirect(test) && test.title.includes('KvStore');
  const blameUnsyncedDriver = computedOnce(() =>
    blame({lab: '7d', edits: {'driver.ts': [['this.hasUnsynced = true;', '']]}}));

  it('lists it after the tested function', async () => {
    const edits = {'kv-store.ts': [LACKS_STORE]};
    const found = await blame({lab: '7c', edits, selects: isOfStore});

    expect(found.name).to.equal('apply');
    expect(listNames(found)).to.include('perform');
  });

  it('is first for the grader if only failures took one of its branches', async () => {
    const edits = {'kv-store.ts': [LACKS_STORE]};
    const search = {watchdog: undefined};
    const found = await blame({lab: '7c', edits, selects: isOfStore, search});

    expect(listNames(found)).to.include('apply');
    expect([found.name, found.isUnsure, found.line]).to.deep.equal(['perform', true, undefined]);
  });

  it('makes a method the first suspect, and never the tested class', async () => {
    const found = await blameUnsyncedDriver();

    expect([found.name, found.isUnsure]).to.deep.equal(['carryOut', true]);
    expect(listNames(found)).to.not.include('Driver');
  });

  it('lists the methods of the tested class that ran, however many they are', async () => {
    const found = await blameUnsyncedDriver();

    expect(listNames(found)).to.include('start').and.have.length.above(3);
    expect(readSuspects(found).map(({name}) => name)).to.deep.equal(listNames(found));
  });

  it('lists it beside the function of each failed direct test of the step', async () => {
    const found = await blame({lab: '1', edits: {'log.ts': [
      ['command: frozenJson(entry.command)', 'command: null'],
    ]}});

    expect(listNames(found)).to.include.members(['entryAt', 'entriesFrom', 'frozenCopy']);
  });

  it('lists the code that saved a record, although only reading it throws', async () => {
    const saves = 'records.push({from, entries: log.entriesFrom(from)});';
    const found = await blame({
      lab: '7b', selects: ({name}) => name === 'sequences-taking',
      edits: {'persistence.ts': [[saves, 'records.push({from, entries: [{} as LogEntry]});']]},
    });

    expect(listNames(found)).to.include.members(['restore', 'everything', 'takeSnapshot']);
  });

  it('is found through a direct test that was not selected, too', async () => {
    const found = await blame({
      lab: '7c', isSelection: true, edits: {'kv-store.ts': [LACKS_STORE]},
      selects: ({name}) => name === 'basic',
    });

    expect(found.name).to.equal('apply');
    expect(listNames(found)).to.include('perform');
    expect(found.remark).to.include('fails too: npx flotilla test');
  });
});

describe('a direct test that was not selected', () => {
  it('names the function, if it belongs to the same step or an earlier one', async () => {
    const found = await blame({
      lab: '5', isSelection: true, edits: {'election.ts': [KEEPS_LEADER, NEVER_WINS]},
      selects: ({name}) => name === 'figure-8-d',
    });

    expect(found.name).to.equal('becomeCandidate');
    expect(found.remark)
      .to.equal('A test of step 2 fails too: npx flotilla test 5 --id direct-stands');
  });

  it('does not run if it belongs to a later step', async () => {
    const failed = registry.find(findNamed('5').lab, 'up-to-date-1');
    const host = new InProcessHost();
    const results = await runUnselectedDirectTests(failed, [], {subject: layOver(), host});
    await host.close();

    expect([...new Set(results.map(({step}) => step))]).to.deep.equal([2, 3]);
  });

  it('is problem 1 in a run of a later step', () => {
    const copy = copyOf('reference');
    edit(copy.path, 'election.ts', ...KEEPS_LEADER);
    edit(copy.path, 'election.ts', ...COUNTS_HALF);
    const {out} = flotilla(['test', '5', '--step', '4', '--subject', copy.path]);
    copy.clean();

    expect(out).to.match(/^Problem 1 .*\n.* becomeCandidate .* \(a test of step 2\):$/m);
    expect(out).to.include('\nSuspects:  becomeCandidate ');
  });
});

describe('a failure without a direct test', () => {
  it('gets only suspects, because any function may have left a wrong state', async () => {
    const found = await blame({
      lab: '9', edits: {'paxos/paxos.ts': [['{ballot, promises: {}, value', '{ballot, value']]},
      selects: test => !isDirect(test) && isTableOrStory(test) && !test.options.isSearched,
    });

    expect(found.isUnsure, found.place).to.equal(true);
  });

  it('gets no line for a correct check that an edit could switch off', async () => {
    const edits = {'warm-up/vote.ts': [[
      'export function onTimeout(server: Server): void {\n  server.sendToOthers(\'VoteForMe\');',
      'export function onTimeout(server: Server): void {\n  campaign(server);',
    ]]} as const;
    const found = await blame({lab: 'warm-up', edits, selects: () => true});

    expect(found.remark ?? '').to.not.include('Look near');
  });
});
