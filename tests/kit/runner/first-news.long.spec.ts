/** A run names its first failure before the long tests, and --watch begins with the failures. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {LabReport} from '../../../harness/feedback/report/lab-report';
import {PLAIN} from '../../../harness/feedback/report/look';
import {tellFirstNews} from '../../../harness/runner/first-news';
import {Turns} from '../../../harness/runner/turns';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import type {Verdict} from '../../../harness/scenario/outcome';
import {findSubject} from '../../../harness/scenario/subject';
import type {RuleId} from '../../../harness/world/lab-failure';
import {failed} from '../feedback/report/trace-builder';
import {copyOf, edit, flotilla} from '../cli/run-flotilla';

const TESTS = [
  {name: 'random', seeds: [1, 2], options: {}},
  {name: 'search', seeds: [1], options: {isSearched: true}},
  {name: 'story', seeds: [1], options: {}},
  {name: 'row', seeds: [1], options: {isRow: true}},
].map(({options, ...test}): ScenarioDefinition => ({
  ...test, lab: 5, labName: 'election', section: '§5', group: '', title: test.name, points: 0,
  options: {...options, points: 0}, body: () => Promise.resolve(),
}));

type VerdictsByName = Readonly<Record<string, Verdict>>;

async function newsOf(
  now: VerdictsByName, last?: VerdictsByName, rulesByName: Record<string, RuleId> = {},
) {
  const ran: string[] = [];
  let text = '';
  const report = new LabReport({...PLAIN, hasNews: true, write: lines => { text += lines; }});
  const before = last &&
    new Map(Object.entries(last).map(([name, verdict]) => [`5 ${name}`, verdict]));
  await tellFirstNews(TESTS, ({name}) => {
    ran.push(name);
    const verdict = now[name] ?? 'passed';
    const rule = rulesByName[name] ?? 'gets-there-in-time';
    const result = failed({kind: 'contract', rule, claim: ''});
    return Promise.resolve({...result, title: name, verdict});
  }, {report, before});
  return {ran, lines: text.split('\n').filter(line => line !== '')};
}

describe('the first news of a run', () => {
  it('runs rows before stories, and no long test', async () => {
    expect(await newsOf({random: 'failed'})).to.deep.equal({ran: ['row', 'story'], lines: []});
  });

  it('names the short test that the report tells as problem 1', async () => {
    const both = {row: 'failed', story: 'failed'} as const;
    expect(await newsOf(both))
      .to.deep.equal({ran: ['row', 'story'], lines: ['A test fails: story']});
    expect((await newsOf(both, undefined, {row: 'one-leader'})).lines)
      .to.deep.equal(['A test fails: row']);
  });

  it('names a failure, and not a function that is not written', async () => {
    expect((await newsOf({row: 'not written', story: 'failed'})).lines)
      .to.deep.equal(['A test fails: story']);
  });

  it('begins with the last failures, even long ones', async () => {
    expect(await newsOf({random: 'failed'}, {random: 'failed', row: 'not written'}))
      .to.deep.equal({ran: ['random'], lines: ['A test fails: random']});
  });

  it('says that the shortest of them passes now, and goes on to the next problem', async () => {
    expect((await newsOf({search: 'failed'}, {search: 'failed', story: 'failed'})).lines)
      .to.deep.equal(['Passes now: story', 'A test fails: search']);
  });

  it('tries the short direct tests of a step before its long one that has failed', async () => {
    const tests = ['short', 'long'].map(name => (
      {...TESTS[2]!, name, options: {points: 0, isUngraded: true, isLong: name === 'long'}}
    ));
    const ran: string[] = [];
    const report = new LabReport({...PLAIN, hasNews: true, write: () => undefined});
    await tellFirstNews(tests, ({name}) => {
      ran.push(name);
      return Promise.resolve(failed({kind: 'contract', rule: 'finishes-each-input', claim: ''}));
    }, {report, before: new Map([['5 long', 'failed']])});
    expect(ran).to.deep.equal(['short']);
  });

  it('is not looked for once a save has overtaken the run', async () => {
    const signal = AbortSignal.abort('saved again');
    const options = {subject: findSubject('reference'), host: new InProcessHost()};
    const report = new LabReport({...PLAIN, write: () => undefined});
    const ended = await new Turns(options, {signal}).open(TESTS, report, {})
      .catch((reason: unknown) => reason);
    await options.host.close();

    expect(ended).to.equal('saved again');
  });

  it('reaches a pipe once, before the results of earlier tests', () => {
    const mine = copyOf('reference');
    edit(mine.path, 'log.ts', 'this.entries.length = position;', 'throw new Error(\'a slip\');');
    const {out} = flotilla(['test', 'log', '--grep', 'Figure', '--subject', mine.path]);
    mine.clean();

    const [subject, news] = out.split('\n');
    expect(subject).to.equal('Subject: mine');
    expect(news).to.match(/^A test fails: /).and.not.include('threw');
    expect(out).to.include('RaftLog threw');
    expect(out.split('A test fails')).to.have.length(2);
  });
});
