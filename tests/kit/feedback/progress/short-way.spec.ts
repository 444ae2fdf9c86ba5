/** "Next" leads along the short way, and afterwards through the remaining steps. */
import {expect} from 'chai';
import {
  makeStepFilter, withOpenStep,
} from '../../../../harness/feedback/diagnosis/ranking/used-steps';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {nextOf} from '../../../../harness/feedback/progress/next';
import {withRun} from '../../../../harness/feedback/progress/records';
import type {UnitRecord} from '../../../../harness/feedback/progress/records';
import {standingOf} from '../../../../harness/feedback/progress/standing';
import type {Standing} from '../../../../harness/feedback/progress/standing';
import {unitsOf} from '../../../../harness/feedback/progress/units';
import {wayLines} from '../../../../harness/feedback/progress/way-lines';
import {SHORT_WAY} from '../../../../harness/feedback/progress/ways';
import type {WayName} from '../../../../harness/feedback/progress/ways';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {allLabs, findLab, warmUp} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {passed} from '../report/trace-builder';
import {SHORT_WAY_STEPS} from './short-way-solution';

const UNITS = unitsOf(allLabs(), page => readKitFile(page) ?? '');
const NETWORK_TEST = {name: 'network', title: 'direct tests of step 6 network', points: 1};

/** Each step has one test, and step 6 of lab 3 also has one that needs lab 2. */
class Learner {
  private readonly records = new Map<string, UnitRecord>();
  private runs = 0;

  constructor(public way: WayName, private readonly units = UNITS) {}

  /** @param steps such as '3.6'. */
  run(steps: readonly string[], verdict: 'passed' | 'failed' = 'passed'): this {
    for (const step of steps) this.runStep(step, verdict);
    return this;
  }

  standings(): readonly Standing[] {
    return this.units.map(unit => standingOf(unit, this.records.get(unit.id), {}, this.way));
  }

  next(): string {
    const {standing, step} = nextOf(this.standings(), this.way)!;
    return `${standing.unit.id}.${step?.number}`;
  }

  /** Passes the next step so many times, and returns those steps. */
  follow(count: number): readonly string[] {
    return Array.from({length: count}, () => {
      const step = this.next();
      this.run([step]);
      return step;
    });
  }

  lines(): string {
    return wayLines(this.standings(), PLAIN, {way: this.way, subjectOptions: []}).join('\n');
  }

  private runStep(step: string, verdict: 'passed' | 'failed'): void {
    const [id, number] = step.split('.') as [string, string];
    const unit = this.units.find(other => other.id === id)!;
    const tests: UnitRecord['tests'][number][] = unit.steps.filter(({greps}) => greps.length > 0)
      .map(own => String(own.number))
      .map(name => ({name, title: `direct tests of step ${name} `, points: 1}));
    const results = [passed({name: number, verdict})];
    const hasNetwork = this.standings().some(lab => lab.unit.id === '2' && lab.state === 'done');
    if (id === '3') tests.push({...NETWORK_TEST, ...!hasNetwork && {postponedForLab: 2}});
    if (step === '3.6' && hasNetwork) results.push(passed({name: NETWORK_TEST.name}));
    const before = this.records.get(id);
    this.records.set(id, withRun(before, {
      tests, results, files: {}, order: ++this.runs,
      passedSteps: standingOf(unit, before, {}).passedSteps,
      passedOnShortWay: standingOf(unit, before, {}, 'short').passedSteps,
    }));
  }
}

describe('the short way', () => {
  it('has an estimate of lines for each of its steps', () => {
    const estimated = SHORT_WAY.flatMap(({lab, linesByStep}) =>
      Object.keys(linesByStep).map(step => `${lab}.${step}`));

    expect(estimated).to.deep.equal(SHORT_WAY_STEPS);
  });

  it('leads through its steps, and counts them down', () => {
    const learner = new Learner('short');

    expect(learner.lines()).to.equal('The short way: 19 of 19 steps left, about 150 lines.');
    expect(learner.follow(18)).to.deep.equal(SHORT_WAY_STEPS.slice(0, -1));
    expect(learner.lines()).to.equal('The short way: 1 of 19 steps left, about 15 lines.');
  });

  it('counts the warm-up, and lets a learner skip it', () => {
    const [unit] = unitsOf([warmUp], readKitFile);
    const steps = unit!.steps.map(step => ({...step, greps: [`step ${step.number}`]}));
    const start = (): Learner => new Learner('short', [{...unit!, steps}, ...UNITS]);

    expect(start().lines()).to.include('21 of 21 steps left');
    expect(start().run(['warm-up.1']).lines()).to.include('20 of 21 steps left');
    expect(start().run(['warm-up.1', 'warm-up.2']).lines()).to.include('19 of 21 steps left');
    expect(start().run(['1.2']).lines()).to.include('18 of 21 steps left');
    expect(start().run(SHORT_WAY_STEPS).lines()).to.match(/^Congratulations/);
  });

  it('ends at the cluster, and then leads through all other steps', () => {
    const learner = new Learner('short').run(SHORT_WAY_STEPS);

    expect(learner.lines()).to.match(/^Congratulations.*cluster --lab 6.*what-is-left\.md/s);
    expect(learner.follow(1)).to.deep.equal(['6.4']);
    expect(learner.lines()).to.equal('');
    expect(learner.follow(12).join(' '))
      .to.equal('6.5 1.5 1.6 2.2 2.3 2.4 2.5 2.6 2.7 3.6 7a.2 7a.3');
  });

  it('leads back from a skipped step that has failed', () => {
    const learner = new Learner('short').run(['1.2', '1.3', '1.4']).run(['1.5', '2.2'], 'failed');

    expect(learner.next()).to.equal('3.2');
    expect(learner.lines()).to.match(/^Your last run had tests that .*status --way full/s);
  });

  it('is not mentioned in an elective, which leads on to its own next part', () => {
    const learner = new Learner('short').run(['12a.1']);

    expect(learner.lines()).to.equal('');
    expect(learner.follow(7).at(-1)).to.equal('12b.1');
    expect(learner.lines()).to.equal('');
    expect(learner.run(['1.2']).lines()).to.match(/^The short way: 18 of 19/);
  });

  it('goes on after a finished elective, but not after the finale', () => {
    const stepsOf = (lab: number): readonly string[] => UNITS
      .filter(unit => unit.lab.number === lab)
      .flatMap(({id, steps}) =>
        steps.filter(({greps}) => greps.length > 0).map(({number}) => `${id}.${number}`));
    const learner = new Learner('short').run(stepsOf(8));

    expect(learner.next()).to.equal('1.2');
    expect(learner.lines()).to.match(/^The short way: 19 of 19/);
    expect(nextOf(learner.run(stepsOf(12)).standings(), 'short')).to.equal(undefined);
  });

  it('is told the skipped step that a long test needs, so that the command runs it', () => {
    const log = {lab: findLab('log')};
    const longLog = registry.homeScenariosOf(log).find(({name}) => name === 'long-log')!;

    expect(makeStepFilter(log, {skipsLongLife: true})(longLog)).to.equal(false);
    expect(makeStepFilter(log, {})(longLog)).to.equal(true);
    expect(withOpenStep(log, longLog).step).to.equal(5);
  });

  it('goes back to a step that an edit has broken, even if it has a postponed test', () => {
    const learner = new Learner('short').run(SHORT_WAY_STEPS.slice(0, 9));

    learner.run(['3.6'], 'failed').run(['4.3']);

    expect(learner.next()).to.equal('3.6');
  });

  it('leaves a step with a postponed test open, but not broken, in the full order', () => {
    const learner = new Learner('short').run(SHORT_WAY_STEPS).run(['3.6']);

    learner.way = 'full';

    expect(learner.next()).to.equal('3.6');
    expect(learner.standings().flatMap(({brokenSteps}) => brokenSteps)).to.deep.equal([]);
  });
});

describe('the full order', () => {
  it('offers the real cluster once lab 6 is done', () => {
    const learner = new Learner('full').run(['6.2', '6.3', '6.4']);

    expect(learner.lines()).to.equal('');
    expect(learner.run(['6.5']).lines()).to.include('npx flotilla cluster --lab 6');
    expect(learner.run(['7a.2']).lines()).to.equal('');
  });
});
