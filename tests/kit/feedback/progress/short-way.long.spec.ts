/** A solution with only the steps of the short way is green, from `status` to the ending. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import type {WayName} from '../../../../harness/feedback/progress/ways';
import {ProgressStore} from '../../../../harness/runner/progress-store';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {copyOf, flotilla} from '../../cli/run-flotilla';
import type {Ran} from '../../cli/run-flotilla';
import {writeShortWaySolution} from './short-way-solution';

describe('a learner on the short way', () => {
  let mine: ReturnType<typeof copyOf>;
  const run = (...words: string[]): Ran => flotilla([...words, '--plain', '--subject', mine.path]);
  const takeFromReference = (file: string): void => {
    fs.copyFileSync(path.join(root, 'reference', file), path.join(mine.path, file));
  };
  const chooseWay = (way: WayName): void => {
    new ProgressStore(findSubject(mine.path)).saveWay(way);
  };
  before(() => {
    mine = copyOf('skeleton');
  });
  after(() => {
    removeFolder(new ProgressStore(findSubject(mine.path)).folder);
    mine.clean();
  });

  it('gets from the first status to the ending, and can change the order', () => {
    expect(run('status', '--way', 'short').out).to.include('21 of 21 steps left, about 150 lines');

    writeShortWaySolution(mine.path);
    const all = run('test');
    expect(all.code, all.out).to.equal(0);
    expect(all.out).to.match(/139 passed, 1 postponed +14\.7 of 15 points/)
      .and.match(/Congratulations.*cluster --lab 6.*what-is-left\.md.*test timing --step 4/s);

    const onShortWay = run('status').out;
    expect(run('status', '--way', 'full').out)
      .to.include('Next: Lab 3 - replication, step 6').and.not.match(/postponed|broken/);
    expect(run('status', '--way', 'short').out).to.equal(onShortWay);
  });

  it('sees a skipped step run once it is written', () => {
    chooseWay('short');
    takeFromReference('log.ts');

    const {code, out} = run('test', 'log');

    expect(code, out).to.equal(0);
    expect(out).to.include('Lab 1, step 6: ').and.include('Steps 2, 3, 4 and 5 are done.');
  });

  it('has the same points after trying a skipped step that passes in part', () => {
    const readPoints = (): string => /[\d.]+ of 100 points/.exec(run('status').out)![0];
    const file = path.join(mine.path, 'log.ts');
    removeFolder(new ProgressStore(findSubject(mine.path)).folder);
    chooseWay('short');
    takeFromReference('log.ts');
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace('checkIndex(index, ', 'void ('));
    run('test', 'log');
    const before = readPoints();

    expect(run('test', 'log', '--step', '5').out).to.match(/[1-9]\d* passed, [1-9]\d* failed/);

    expect(readPoints()).to.equal(before);
  });

  it('reads in hand-in that the same tests are postponed, and not that they are unwritten', () => {
    writeShortWaySolution(mine.path);
    const handIn = (way: WayName, lab: string): string => {
      chooseWay(way);
      return run('hand-in', lab, '--out', path.join(mine.path, 'hand-in.zip')).out;
    };
    takeFromReference('log.ts');

    expect(handIn('short', '1')).to.match(/Lab 1 log +5 of 8 {2}13 postponed on the short way\n/);
    expect(handIn('full', '1')).to.match(/Lab 1 log +5 of 8 {2}13 not written yet \(/);
    expect(handIn('short', '3')).to.match(/14\.7 of 15 {2}1 postponed on the short way\n/);
  });

  it('is told on stderr which tests another reporter leaves out', () => {
    chooseWay('short');
    takeFromReference('log.ts');

    const {out, err} = run('test', 'log', '--reporter', 'json');

    expect(JSON.parse(out)).to.have.nested.property('stats.failures', 0);
    expect(err).to.include('Postponed on the short way').and.include('Lab 1, step 6: ');
  });

  it('is told in one line that there is no other way', () => {
    expect(run('status', '--way', 'long'))
      .to.include({code: 2, err: 'flotilla: --way takes short or full, not "long"\n'});
  });
});
