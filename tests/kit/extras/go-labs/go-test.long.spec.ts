/** `flotilla go-test` takes a student from a flaky test to its replay, on a small lab of ours. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {splitCommand} from '../../../../harness/scenario/programs/command-line';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {listFilesDeep} from '../../../../harness/system/folder-entries';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {flotilla, program} from '../../cli/run-flotilla';
import {skipBecause} from '../../skip';
import {eventually} from '../../waiting';
import {useRecentGo} from './checkouts';

const LAB = path.join(__dirname, 'small-lab');

function placeInCounter(sought: string): string {
  const lines = fs.readFileSync(path.join(LAB, 'counter/counter.go'), 'utf8').split('\n');
  return `counter/counter.go:${lines.findIndex(line => line.includes(sought)) + 1}`;
}

describe('go-test', () => {
  const checkout = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla go test '));
  const counter = path.join(checkout, 'counter');
  const goTest = (...words: string[]) => flotilla(['go-test', counter, ...words]);
  before(() => copyFolder(LAB, checkout));
  after(() => removeFolder(checkout));
  useRecentGo();

  it('prints what go test prints, on a virtual clock, and changes no file', () => {
    const {code, out} = goTest('--run', 'Reliable', '-v');
    expect(out).to.match(/^=== RUN +TestReliable1A\nthe requests took .*\n--- PASS: .*\(60\.\d+s\)/)
      .and.match(/\nPASS\nok {2}\tcounter\t60\.\d+s\tseed 1\n/);
    expect(code).to.equal(0);
    expect(listFilesDeep(checkout)).to.have.members(listFilesDeep(LAB));
  });

  it('finds a rare failure, whose command repeats it with prints added', () => {
    const {code, out} = goTest('--run', '1A', '--seeds', '30');
    expect(code, out).to.equal(1);
    const failedCount = out.match(/^FAIL\t/gm)!.length;
    expect(failedCount).to.be.below(30);
    expect(out).to.include(`${60 - failedCount} runs passed, ${failedCount} failed`)
      .and.match(new RegExp(`^${failedCount} runs: counter/counter_test.go:\\d+: counted`, 'm'));
    const kept = fs.readFileSync(path.join(/Output +(.*)/.exec(out)![1]!, 'output.txt'), 'utf8');
    expect(kept).to.include('the requests took').and.include('--- FAIL: TestDuplicates1A');

    const command = splitCommand(/Repeat +npx flotilla (.*)/.exec(out)![1]!, 'Repeat');
    const again = flotilla(command, {COUNTER_DEBUG: '1'});
    expect(again.out).to.include('debug: request 4');
    expect(again.out.replace(/.*debug: .*\n/g, '')).to.include(kept);
  });

  it('names the student\'s line for a panic and for a deadlock', () => {
    const summary = goTest('--run', '1B', '--seeds', '2').out.split('4 failed, 2 skipped')[1];
    expect(summary).to.include(`2 runs: ${placeInCounter('c.seen[id] = true')}: panic`)
      .and.include(`2 runs: ${placeInCounter('// again')}: deadlock`);
  });

  it('lists the failures so far after Ctrl-C', async function () {
    if (process.platform === 'win32') skipBecause(this, 'Windows has no signals');
    const child = spawn(process.execPath, [program, 'go-test', counter, '--seeds', '1000000']);
    let out = '';
    child.stdout.on('data', chunk => { out += String(chunk); });
    await eventually('the second seed', () => out.includes('\tseed 2'));
    child.kill('SIGINT');
    expect(await once(child, 'close')).to.deep.equal([130, null]);
    expect(out).to.include('--test TestReset1B --seed 1').and.match(/^Stopped in Test\w+, seed/m);
  });

  it('names the delay that a failure needs, and stops there with -failfast', () => {
    const {code, out} = goTest('-run', 'Journal', '-count=1000', '-failfast');
    expect(code, out).to.equal(1);
    expect(out).to.match(/ passed, 1 failed\nStopped in .*\n.* --seeds \d+-1000\n/);
    const [, delayLine] = /It needs this goroutine to be late:\n(.*)/.exec(out)!;
    expect(delayLine).to.match(/held for [\d.]+ ms/).and.include(placeInCounter('// overtaken'));
    expect(out).to.not.include('earlier delay');
  });

  it('counts a slow run apart and blames no line, but excuses no wrong result and no race', () => {
    const {code, out} = goTest('-run', '1D', '--seeds', '9-11');
    expect(code, out).to.equal(1);
    expect(out).to.match(/ passed, [1-9]\d* failed, [1-9]\d* missed a deadline in a slow run\n/)
      .and.match(/^(FAIL|SLOW)\t.* TestRelayInTime1D \(slow run\)/m);
    const groups = out.split('\n\n');
    const findGroups = (message: string) =>
      groups.filter(group => new RegExp(`^\\d+ (slow )?runs?: .*${message}`).test(group)).join();
    expect(findGroups('the relay was late')).to.match(/^\d+ slow run/)
      .and.include('cannot rule out a bug').and.not.include('held for');
    expect(findGroups('did not answer')).to.match(/^\d+ slow run/);
    expect(findGroups('never ended')).to.include('five more seconds').and.not.include('slow run');
    expect(findGroups('counted twice')).to.match(/^\d+ run/).and.not.include('slow run');
    expect(findGroups('no answer came')).to.include('held for').and.not.include('slow run');
  });

  it('gives the package its flags, and ends a clean hunt with what it cannot see', () => {
    const {code, out} = goTest('-run', 'Reliable', '--seeds', '201-202', '-label', 'mine');
    expect(code, out).to.equal(0);
    expect(out).to.include('label: mine').and.include('seed 202')
      .and.include('--run Reliable --seeds 203-204 -label mine')
      .and.include('go test -race -run Reliable').and.include('npx flotilla go-labs');
    expect(goTest('-lable')).to.include({
      code: 2,
      err: 'flotilla: flag provided but not defined: -lable. See flotilla go-test --help\n',
    });
  });

  it('refuses a pattern that matches no test', () => {
    expect(goTest('--run', '9Z'))
      .to.include({code: 2, err: 'flotilla: no test matches --run "9Z"\n'});
  });
});
