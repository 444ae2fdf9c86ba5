/**
 * A report shows the call that went wrong, and `replay --values` shows all calls.
 *
 * Read next: values.spec.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {filesAskedFor} from '../../../../../harness/feedback/diagnosis/ranking/earlier-labs';
import {testsCode} from '../../../../../harness/scenario/definition';
import {isTableOrStory, runIfShort} from '../../../../../harness/scenario/reruns/bounded-runs';
import {findNamed} from '../../../../../harness/scenario/labs';
import {registry} from '../../../../../harness/scenario/registry';
import {findReference, modulesOf} from '../../../../../harness/scenario/subject';
import {kitVersion} from '../../../../../harness/scenario/token';
import {recordRun} from '../../../../../harness/feedback/diagnosis/values/recorded-run';
import {flotilla} from '../../../cli/run-flotilla';
import {labsToInstrument} from '../instrumented-labs';
import {readsWith} from './other-designs';

function valuesOf(folder: string, ...selection: readonly string[]): string {
  const {out} = flotilla(['test', '6', ...selection, '--verbose', '--subject', folder]);
  return out.slice(out.indexOf('Values in problem 1:')).replace(/\s+(?:\/\/ )?/g, ' ');
}

function replay(test: string, ...options: readonly string[]) {
  return flotilla(['replay', `${test}-s1-v${kitVersion()}`, ...options]);
}

describe('the values in a report', () => {
  it('come from the unedited code, even if a trial edit has worked', () => {
    const {folder} = readsWith('needs-one-more', 'head.index > this', 'head.index >= this');
    const text = valuesOf(folder, '--grep', 'reads');

    expect(text).to.match(/head\.index = (\d+), state\.lastApplied = \1, condition true/);
    expect(text).to.match(/All calls: npx flotilla replay .* --values reads\.entriesApplied /);
  });

  it('begin with the line that wrote a field', () => {
    const {folder} = readsWith('old-answers-count', 'this.answered.clear();', '');
    const [writes, decidingCall] = valuesOf(folder, '--id', 'read').split(/entriesApplied on S\d/);

    expect(writes).to.match(/part of tally on S\d.* this\.confirmed = this\.round; \S+ 2/);
    expect(decidingCall).to.include('this.confirmed = 2');
  });
});

describe('replay --values', () => {
  it('prints each call on each server, and the verdict', () => {
    const {code, out} = replay('7-waiting-together', '--values', 'kv-store.apply');

    expect(code).to.equal(0);
    expect(new Set(out.match(/^ {2}apply on S\d/gm))).to.have.length(3);
    expect(out).to.include('clientId: "ann"').and.include(': passed, t=');
  });

  it('says so if the function never ran', () => {
    expect(replay('7-retried', '--values', 'kv-store.restore').out).to.include('Nothing called');
  });

  it('names a file with a syntax error', () => {
    const {folder} = readsWith('unclosed', 'this.round++;', '(((');
    const {code, err} = replay('6-read', '--values', 'tally', '--subject', folder);

    expect(code).to.equal(2);
    expect(err).to.include('reads.ts, which does not compile');
  });

  for (const [name, says] of [
    ['apply', 'write kv-server.apply or kv-store.apply'], ['aply', 'did you mean apply?'],
    ['', 'has no function ""'],
  ] as const) {
    it(`refuses "${name}" in one line`, () => {
      const {code, out, err} = replay('7-retried', '--values', name);

      expect([code, out, err.trimEnd().split('\n').length]).to.deep.equal([2, '', 1]);
      expect(err).to.include(says);
    });
  }
});

describe('a recorded run', () => {
  const host = new InProcessHost();
  after(() => host.close());

  for (const lab of labsToInstrument()) {
    it(`has the outcome of the plain run in lab ${lab}`, async () => {
      const [named, subject] = [findNamed(lab), findReference()!];
      const sources = Object.values(modulesOf(subject, named.lab.number))
        .filter(({shownAs}) => filesAskedFor(named, 'reference').includes(shownAs));
      const tests = registry.scenariosNamed(named)
        .filter(one => isTableOrStory(one) && testsCode(one))
        .filter((_, n, all) => n % Math.ceil(all.length / 4) === 0);
      let calls = 0;
      for (const test of tests) {
        const run = {subject, seed: test.seeds[0]!, skipsLongLife: true};
        const plain = await runIfShort(test, {...run, host});
        for (const source of plain === undefined ? [] : sources) {
          const recorded =
            await recordRun(test, run, {source, watchdog: undefined, statementsMax: 1e6});
          expect(recorded.outcome, `${source.shownAs} in ${test.name}`).to.deep.equal(plain);
          calls += recorded.calls.length;
        }
      }
      expect(calls).to.be.above(0);
    });
  }
});
