/** A term in which somebody forgets --policy. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {samplesFolder} from '../../../../harness/gradebook/grading/make-samples';
import type {Grade} from '../../../../harness/grade/model/grade';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {flotilla} from '../../cli/run-flotilla';
import {shortGrading} from './short-grading';

describe('a run without --policy', function suite() {
  let folder = '';
  const at = (name: string): string => path.join(folder, name);
  before(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-policy-')); });
  after(() => removeFolder(folder));

  function writePolicy(name: string, due: string): string {
    fs.writeFileSync(at(name), JSON.stringify({
      labs: {1: {points: 40, due}}, scenarioPoints: {'1-append': 28}, late: {penaltyPerDay: 0.1},
      hiddenSeeds: {secret: 'known to nobody'}, students: {adda: {excusedDays: 1}},
    }));
    return at(name);
  }

  function run(...words: readonly string[]): string {
    const {code, out, err} = flotilla(['grade', ...words, '--out', at('out')],
      shortGrading('append'));
    expect([code, err]).to.deep.equal([0, '']);
    return out;
  }

  const totals = (): readonly number[] => ['ada', 'gus'].map(name =>
    (JSON.parse(fs.readFileSync(at(`out/${name}.json`), 'utf8')) as Grade).total);

  it('changes nobody\'s points but those of whom it grades', () => {
    fs.mkdirSync(at('class'));
    for (const name of ['ada', 'gus']) {
      fs.copyFileSync(path.join(samplesFolder(), 'gita-log-only.zip'), at(`class/${name}.zip`));
    }
    fs.writeFileSync(at('roster.csv'), 'file,submitted_at\nada,2026-11-21T12:00Z\n' +
      'gus,2026-11-19T12:00Z\n');
    const words = [at('class'), '--lab', '1', '--jobs', '1', '--roster', at('roster.csv')];
    run(...words, '--policy', writePolicy('first.json', '2026-11-20T12:00:00Z'));
    expect(totals()).to.deep.equal([24, 28]);
    expect(run('merge', at('out'), '--policy', writePolicy('moved.json', '2026-11-22T12:00:00Z')))
      .to.match(/^In the policy's students, but no student .* has this id or name: adda$/m);
    expect(totals()).to.deep.equal([28, 28]);
    fs.rmSync(at('class/gus.zip'));
    fs.cpSync(path.join(samplesFolder(), 'ben-untouched'), at('class/gus'), {recursive: true});
    // Without the secret of the last policy, ada would be graded again.
    expect(run(...words)).to.match(/^Policy: as in the last run; --policy names another$/m)
      .and.match(/ ada +graded before, unchanged$/m);
    expect(totals()).to.deep.equal([28, 0]);
    run('merge', at('out'));
    expect(totals()).to.deep.equal([28, 0]);
  });
});
