/** Solutions of the Go labs are built unchanged, judged, replayed and graded. */
import {expect} from 'chai';
import {spawn, spawnSync} from 'node:child_process';
import type {SpawnSyncReturns} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {gradeSubmission} from '../../../../harness/gradebook/grading/one-submission';
import {root} from '../../../../harness/host/register.js';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {failedTimeline} from '../../../../harness/feedback/picture/failed-timeline';
import {splitCommand} from '../../../../harness/scenario/programs/command-line';
import {buildGoLabs} from '../../../../harness/scenario/programs/go-labs-build';
import {HomeHost} from '../../../../harness/scenario/programs/home-host';
import {
  BUILD_VARIABLES, GO_LABS, GO_LABS_FLAGS,
} from '../../../../harness/scenario/programs/languages';
import {stepsThatMatter} from '../../../../harness/feedback/failure/causal-steps';
import {withNeededDelay} from '../../../../harness/runner/experiments/needed-delay';
import {findLab} from '../../../../harness/scenario/labs';
import type {FailureReport} from '../../../../harness/scenario/outcome';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import {packHandIn} from '../../../../harness/runner/submission/hand-in-zip';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {flotilla, program as flotillaFile} from '../../cli/run-flotilla';
import {bySize, casesToTest, itAtFullSize} from '../../full-size';
import {languageOnPath} from '../../protocols/own-raft/installed-languages';
import {
  ENDLESS_PATIENCE, claimsOf, resultsOn, scenariosNamed,
} from '../../protocols/own-raft/programs';
import {eventually} from '../../waiting';
import {
  SOLUTION, editedSolution, makeCheckout, makeCos418Checkout, placeOfText, useRecentGo,
} from './checkouts';
import {
  CAREFUL_GOROUTINES, FURTHER_MUTANTS, GOROUTINE_MUTANTS, LATE_HEARTBEAT_WITH_HELPER,
  LATE_SNAPSHOT, RENAMED_TERM, UNSAVED_VOTE,
} from './mutants';

function runGoOnKit(...words: readonly string[]): SpawnSyncReturns<string> {
  return spawnSync('go', [...words, './...'], {
    cwd: path.join(root, GO_LABS.kitFolder),
    env: {...process.env, ...BUILD_VARIABLES, GOFLAGS: GO_LABS_FLAGS},
    encoding: 'utf8',
  });
}

describe('the Go labs', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-go-labs-'));
  after(() => removeFolder(folder));
  useRecentGo();

  async function failureOf(
    raftText: string, test: string, seeds?: readonly number[],
  ): Promise<FailureReport | undefined> {
    const {program} = buildGoLabs(makeCheckout(folder, raftText));
    const subject = {...findSubject('reference'), program};
    const host = new HomeHost(program, ENDLESS_PATIENCE);
    const scenario = scenariosNamed(test)[0]!;
    try {
      const {shown} = await resultOf(scenario, {subject, host, seeds, explain: false});
      return (await withNeededDelay(scenario, shown, {subject, host})).failure;
    } finally {
      await host.close();
    }
  }

  it('pass a correct solution with a BOM and CRLF, and leave its folder as it was', async () => {
    const text = `\uFEFF${SOLUTION.replaceAll('\n', '\r\n')}`;
    const checkout = makeCheckout(folder, text);
    const files = fs.readdirSync(checkout, {recursive: true});
    const tests = scenariosNamed('random-elections', 'figure-8', 'snapshots-three');
    expect(claimsOf(await resultsOn(checkout, tests))).to.deep.equal([]);
    expect(fs.readdirSync(checkout, {recursive: true})).to.deep.equal(files);
    expect(fs.readFileSync(path.join(checkout, 'src/raft1/raft.go'), 'utf8')).to.equal(text);
  });

  it('pass it in all parts', () => {
    // Each part has a test on five servers.
    const choice = bySize({usual: ['--grep', 'on five servers', '--seed', '1'], full: []});
    const {code, out} = flotilla(['go-labs', makeCheckout(folder, SOLUTION), ...choice]);
    expect(code, out).to.equal(0);
    for (const part of 'abcd') expect(out).to.include(`Lab 12${part}`);
  });

  it('pass a solution that sleeps while it holds its mutex', async () => {
    const text = editedSolution([['rf.committed.Wait()',
      'time.Sleep(5 * time.Millisecond); rf.mu.Unlock(); rf.mu.Lock()']]);
    expect(await failureOf(text, 'basic-agree')).to.equal(undefined);
  });

  it('pass a leader that steps down right after Start', async () => {
    const text = editedSolution([['return rf.lastIndex(), rf.currentTerm, true',
      'if command == "c3" { rf.role = follower }\nreturn rf.lastIndex(), rf.currentTerm, true']]);
    expect((await failureOf(text, 'reigns-three'))?.parts.claim).to.equal(undefined);
  });

  it('pass goroutines that check again after a stall', async () => {
    for (const test of ['search-busy-leaders', 'search-busy-services']) {
      expect(await failureOf(editedSolution(CAREFUL_GOROUTINES), test)).to.equal(undefined);
    }
  });

  it('move the clock between two readings', async () => {
    const text = editedSolution([['\trf.load()',
      'if time.Now().UnixMicro() >= time.Now().UnixMicro() { panic("same time") }; rf.load()']]);
    expect((await failureOf(text, 'one-vote'))?.parts.claim).to.equal(undefined);
  });

  const all = [...GOROUTINE_MUTANTS, ...FURTHER_MUTANTS];
  // The sample has a race and a deadlock. The next test has a panic.
  const usual = GOROUTINE_MUTANTS.slice(0, 2);
  for (const {name, edits, test, says, at, heldAt} of casesToTest({usual, full: all})) {
    it(`fail a solution that ${name}`, async () => {
      const text = editedSolution(edits);
      const failure = await failureOf(text, test);
      expect(failure?.parts.claim).to.match(says);
      if (at !== undefined) expect(failure?.parts.claim).to.include(`(${placeOfText(text, at)})`);
      if (heldAt === undefined) expect(failure?.delaySteps).to.equal(undefined);
      else expect(failure?.parts.stack?.[0]).to.include(`(${placeOfText(text, heldAt)})`);
    });
  }

  it('mark the go statement of a snapshot that starts late, in place of a wrong hint', async () => {
    const text = editedSolution(LATE_SNAPSHOT);
    const failure = (await failureOf(text, 'search-snapshots-five'))!;
    const place = `InstallSnapshot (${placeOfText(text, 'Starts late')})`;
    const step = `a new goroutine is held before it starts in ${place}`;
    const marked = stepsThatMatter(failure, 3).filter(({isDeciding}) => isDeciding);
    expect(marked.map(line => line.text)).to.deep.equal([step]);
    expect(failure.parts.stack).to.deep.equal([place]);
    expect(failure.parts.hint).to.include(place).and.not.include('after a boot');
    const blamed = failedTimeline(failure, failure.trace).events.filter(({isBlamed}) => isBlamed);
    expect(blamed.map(({result}) => result).join()).to.include(`▶ ${step}`);
  });

  it('mark a delay of a program that takes only the counts that it has reported', async () => {
    const reportedCounts = new Set<number>();
    const unreportedCounts = new Set<number>();
    const step = sinon.stub(HomeHost.prototype, 'step');
    step.callsFake(async function stepWithoutOffer(this: HomeHost, batch) {
      for (const {input} of batch) {
        const {draws} = (input as {delays?: {draws?: number}}).delays ?? {};
        if (draws !== undefined && !reportedCounts.has(draws)) unreportedCounts.add(draws);
      }
      const answers = await step.wrappedMethod.call(this, batch);
      return answers.map(effects => effects.map(effect => {
        if (effect.kind !== 'delays') return effect;
        reportedCounts.add(effect.draws);
        return {...effect, takesAnyDraws: false};
      }));
    });
    const failure = await failureOf(editedSolution(LATE_SNAPSHOT), 'search-snapshots-five')
      .finally(() => step.restore());
    expect([...unreportedCounts]).to.deep.equal([]);
    expect(failure?.delaySteps).not.to.equal(undefined);
  });

  itAtFullSize('quote the line of a deciding delay, and mark it in the replay', () => {
    const text = editedSolution(LATE_SNAPSHOT);
    const checkout = makeCheckout(folder, text);
    const {out} = flotilla(['go-labs', checkout, '--grep', 'any moment, on five', '--seed', '2']);
    // The shortened run has a delay at the send, which fails only with a rare order of goroutines.
    const step = 'a new goroutine is held before it starts in InstallSnapshot';
    const marked = out.split('\n').filter(line => line.trimStart().startsWith('▶'));
    expect(marked, out).to.have.length(1);
    expect(marked[0]).to.include(step);
    expect(out).to.match(/> \d+ \| +go func\(\) \{ \/\/ Starts late/);
    const replay = flotilla(splitCommand(/npx flotilla (replay .*)/.exec(out)![1]!, 'Replay'));
    expect(replay.out).to.include(`▶ ${step}`);
  });

  it('mark no delay that only loses a message, and keep the hint', async () => {
    const failure = await failureOf(editedSolution([UNSAVED_VOTE]), 'search-crashes-three', [47]);
    expect(failure?.parts.claim).to.include('Election Safety');
    expect(failure?.delaySteps).to.equal(undefined);
  });

  it('name the caller of a helper in which a goroutine is held', async () => {
    const text = editedSolution(LATE_HEARTBEAT_WITH_HELPER);
    const failure = await failureOf(text, 'search-busy-leaders');
    expect(failure?.parts.hint).to.include(`in lock (${placeOfText(text, ') lock()')}), called by`)
      .and.include(placeOfText(text, 'Calls the helper'));
  });

  it('draw roles, votes, and entries that are not committed', async () => {
    const text = editedSolution([
      ['\trf.advanceCommitIndex()', 'if lastSent > 0 { panic(1) }'], ...RENAMED_TERM,
    ]);
    const failure = (await failureOf(text, 'basic-agree'))!;
    const {boxes, entries} = failedTimeline(failure, failure.trace);
    const leader = boxes.find(({states}) => states.at(-1)!.role === 'leader')!;
    expect(leader.states.map(({role}) => role)).to.include('candidate?');
    const state = leader.states.at(-1)!;
    expect(state).to.include({term: 1, remark: `voted for ${leader.name}`, commitIndex: 0});
    expect(entries[state.lastEntry]).to.include({index: 1, term: 1});
  });

  it('give the verdict first, and a command that replays the failure with its prints', () => {
    const text = editedSolution([
      UNSAVED_VOTE, ['rf.currentTerm++', 'rf.currentTerm++; log.Printf("%d stands", rf.me)'],
    ]);
    const {code, out} =
      flotilla(['go-labs', makeCheckout(folder, text), '2C', '--grep', 'a voter crashes, and']);
    expect(code).to.equal(1);
    expect(out).to.match(/^Raft's guarantees did not hold in 1 of 1 test\./);
    expect(out).to.include('RequestVoteReply Term=1 VoteGranted=true');
    expect(out).to.include('S1 is server 0');
    const replay = flotilla(splitCommand(/npx flotilla (replay .*)/.exec(out)![1]!, 'Replay'));
    expect(replay.out).to.include('prints: 0 stands').and.include('Election Safety is broken');
    expect(replay.out).to.not.include('chosenTiming');
  });

  it('list a cluster of one apart, and give a part that is not written one line', () => {
    const text = editedSolution([[') Snapshot(', ') snapshotLater(']]);
    const {code, out} = flotilla(['go-labs', makeCheckout(folder, text), '--grep', 'staying the']);
    expect(code, out).to.equal(0);
    expect(out)
      .to.match(/^Raft's guarantees held in \d tests\.\nPart D is not written yet: .*\n\n/);
    expect(out).to.include('fail nothing:\n  - a server alone leads by its own vote');
  });

  it('pass a solution of COS 418 that relies on ints, from the root of its checkout', () => {
    const checkout = makeCos418Checkout(folder);
    const {code, out} = flotilla(['go-labs', checkout, 'A4', '--grep', 'Persist1']);
    expect(code, out).to.equal(0);
    expect(out).to.match(/^Raft's guarantees held in 1 test\.\nThis is the Raft in assignment4\//);
  });

  it('refuse an unknown layout in one line', () => {
    const checkout = makeCos418Checkout(folder, [[') GetState(', ') State(']]);
    const {code, out, err} = flotilla(['go-labs', checkout]);
    expect([code, out]).to.deep.equal([2, '']);
    expect(err).to.match(/^flotilla: raft\/raft.go:\d+:\d+: .* no method GetState.*\n$/);
  });

  it('give no verdict after a panic of the kit', () => {
    // The kit's clock panics when the solution has overwritten a timer's alarm.
    const text = editedSolution([
      ['"slices"', '"slices"; "reflect"; "unsafe"'],
      ['\trf.load()', `rf.load()
        alarm := reflect.ValueOf(time.NewTimer(time.Millisecond)).Elem().FieldByName("alarm").Elem()
        *(*func())(unsafe.Pointer(alarm.FieldByName("ring").UnsafeAddr())) = nil`],
    ]);
    const checkout = makeCheckout(folder, text);
    const {code, out, err} = flotilla(['go-labs', checkout, '--grep', 'BasicAgree']);
    expect([code, out]).to.deep.equal([70, '']);
    expect(err).to.match(/^This is a bug in the lab kit[^]*12-basic-agree.* at sim\/\w+\.go:/);
  });

  it('keep the meaning of Go\'s constructs, and let only the seed decide', () => {
    const checkout = path.join(folder, '2020');
    fs.cpSync(path.join(__dirname, 'constructs'), checkout, {recursive: true});
    fs.mkdirSync(path.join(checkout, 'labrpc'));
    const {program, unwrittenParts} = buildGoLabs(checkout);
    const input = [7, 8, 7].map((seed, id) =>
      JSON.stringify({type: 'boot', id, seed, self: 'S1', servers: ['S1']})).join('\n');
    const {stdout, stderr} = spawnSync(program.words[0], {input, encoding: 'utf8'});
    const [first = '', other, again] = stderr.split(/^(?=boots)/m);
    expect(first.split('\n').slice(0, 5), stdout).to.deep.equal([
      'boots 1', 'channels [0 1] <nil> false', 'goroutines 113 true',
      'timers 1s context deadline exceeded false 1',
      'encoding map[1:x 2:{4611686018427387905} 3:[255] 4:0]',
    ]);
    expect(again).to.equal(first);
    expect(other).not.to.equal(first);
    const answers = stdout.split('\n');
    expect(answers[2]).to.equal(answers[0]).and.include('rewrite');
    expect(unwrittenParts).to.equal('abcd');
  });

  for (const [code, line] of [
    ['import "nett"', /^raft1\/raft.go:2:8: there is no package "nett"$/],
    ['import "example.com/ids"', /^raft1\/raft.go:2:8: .* run "go get example.com\/ids" in /],
    ['var term = missing', /^raft1\/raft.go:2:12: undefined: missing$/],
  ] as const) {
    it(`refuse \`${code}\` in one line`, () => {
      const checkout = makeCheckout(folder, `package raft\n${code}\n`);
      expect(() => buildGoLabs(checkout)).to.throw(WrongUse, line);
    });
  }

  it('run again at a save, also after a compile error', async () => {
    const checkout = makeCheckout(folder, `${SOLUTION}func {`);
    const child = spawn(process.execPath,
      [flotillaFile, 'go-labs', checkout, '--grep', 'InitialElection', '--watch']);
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', chunk => { output += String(chunk); });
    }
    try {
      await eventually('it waits', () => output.includes('Waiting for a save'));
      fs.writeFileSync(path.join(checkout, 'src/raft1/raft.go'), SOLUTION);
      await eventually('it passes', () => output.includes('guarantees held'));
      expect(output).to.include('raft1/raft.go:');
    } finally {
      child.kill();
    }
  });

  // The sandbox has its own cache, so it compiles the standard library once more.
  itAtFullSize('get the same grade twice in the sandbox', async function (this: Mocha.Context) {
    const skeleton = path.join(folder, 'skeleton');
    fs.mkdirSync(path.join(skeleton, 'own-raft'), {recursive: true});
    fs.writeFileSync(path.join(skeleton, 'own-raft/raft.go'), editedSolution([UNSAVED_VOTE]));
    fs.writeFileSync(`${skeleton}.zip`, packHandIn({name: 'skeleton', folder: skeleton}).zip);
    const languages = {'go-labs': languageOnPath(this, 'go')};
    for (const name of ['first', 'second']) {
      const {labs} = await gradeSubmission({name, path: `${skeleton}.zip`}, {
        labs: [findLab('own-raft')], workFolder: folder, slot: 3, sandbox: {require: false},
        policy: {...DEFAULT_POLICY, labs: {12: {points: 40}}, languages},
        only: ['basic-agree', 'forgotten-vote', 'snapshot-init'],
      });
      const {scenarios} = labs[0]!;
      expect(scenarios.map(({verdict}) => verdict), scenarios[0]?.reason)
        .to.deep.equal(['passed', 'failed', 'passed']);
      expect(scenarios[1]!.reason).to.include('Election Safety');
    }
  });

  it('report a warning of labgob, and build for this machine despite a saved GOOS', () => {
    const text = editedSolution([['\tCommand any', '\tCommand any\nnote int'],
      ['Entry{rf.currentTerm, command}', 'Entry{rf.currentTerm, command, 0}']]);
    const GOENV = path.join(folder, 'go-settings');
    fs.writeFileSync(GOENV, 'GOOS=plan9\n');
    const {code, out, err} =
      flotilla(['go-labs', makeCheckout(folder, text), '--grep', 'InitialElection'], {GOENV});
    expect(code, out + err).to.equal(0);
    expect(out).to.match(/lower-case field note of Entry, in \w+ \(raft1\/raft.go:\d+\)/);
  });

  it('have Go code that passes its own tests', () => {
    const {status, stdout, stderr} = runGoOnKit('test', '-vet=off');
    expect(status, stdout + stderr).to.equal(0);
  });

  it('have Go code that gofmt and go vet accept', () => {
    // The PATH may have only a link to go, or a shim.
    const goRoot = String(spawnSync('go', ['env', 'GOROOT']).stdout).trim();
    const gofmt = path.join(goRoot, 'bin/gofmt');
    const formatting = spawnSync(gofmt, ['-l', 'harness/extras/go-labs', __dirname], {cwd: root});
    expect(String(formatting.stdout)).to.equal('');
    const vet = runGoOnKit('vet');
    expect(vet.status, vet.stderr).to.equal(0);
  });
});

describe('flotilla go-labs says in one line', () => {
  const solution = path.join(__dirname, 'solution');
  const bin = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-go-'));
  after(() => removeFolder(bin));

  function expectLine(words: readonly string[], line: string): void {
    const {code, err} = flotilla(['go-labs', ...words], {PATH: bin});
    expect(code).to.equal(2);
    expect(err.trim()).to.include(line).and.not.include('\n');
  }

  it('that a folder has no Raft', () => expectLine([bin], 'has no src/raft1/raft.go'));
  it('that there is no such part', () => expectLine([solution, '4A'], 'there is no part "4A"'));
  it('that Go is missing', () => expectLine([solution], 'there is no "go" on the PATH'));

  it('that Go is too old', function () {
    if (process.platform === 'win32') this.skip();
    fs.writeFileSync(path.join(bin, 'go'), '#!/bin/sh\necho go version go1.9.2\n', {mode: 0o755});
    expectLine([solution], 'needs Go 1.22 or later, and the "go" on the PATH is 1.9');
  });
});
