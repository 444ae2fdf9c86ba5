/**
 * "Fix first" finds the right function although only a few tests were selected.
 *
 * Read next: harness/feedback/diagnosis/ranking/unselected-tests.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Reach} from '../../../../harness/host/reach';
import {unselectedThatPass} from '../../../../harness/feedback/diagnosis/ranking/unselected-tests';
import {functionToFix} from '../../../../harness/feedback/diagnosis/fix-first';
import {judgedAs} from '../../../../harness/scenario/diagnosis';
import type {FixFirstSearch, FunctionToFix, Judged} from '../../../../harness/scenario/diagnosis';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {layOver} from '../../freedoms/lay-over';

interface Selection {
  readonly lab: string;
  readonly tests: readonly string[];
  readonly file: string;
  /** This statement is removed from the reference. */
  readonly forgotten: string;
  /** Each test claims to have failed after so many events. */
  readonly claimedEvents?: readonly number[];
}

async function namedAfter(
  {lab, tests, file, forgotten, claimedEvents}: Selection, search: Omit<FixFirstSearch, 'host'>,
): Promise<FunctionToFix | undefined> {
  const id = `forgets ${forgotten}`;
  const subject = layOver({id, change: id, edits: {[file]: [[forgotten, '']]}});
  const [plainHost, host] = [new InProcessHost(), new InProcessHost({reach: new Reach()})];
  try {
    const judged: Judged[] = [];
    for (const definition of tests.map(name => registry.find(findLab(lab), name))) {
      const {shown} = await resultOf(definition, {subject, host: plainHost, explain: false});
      const events = claimedEvents?.[judged.length];
      judged.push(judgedAs(
        definition, events === undefined ? shown : {...shown, events, verdict: 'failed'}));
    }
    return await functionToFix(judged, subject, {...search, host, plainHost});
  } finally {
    await Promise.all([plainHost.close(), host.close()]);
  }
}

describe('the tests of later steps', () => {
  it('count as evidence only if they pass', async () => {
    const host = new InProcessHost();
    const [first, ...later] = registry.homeScenariosOf({lab: findLab('1')});
    const passedBy = async (id: string, edits: Record<string, [string, string][]>) => {
      const subject = {...layOver({id, change: id, edits}), isUnreadable: true};
      const skipped = new Set([first!, ...later.filter(({name}) => !/^bad-/.test(name))]);
      return [...(await unselectedThatPass(first!, skipped, {subject, host})).keys()];
    };
    const whole = await passedBy('whole', {});
    const unchecked = await passedBy('no checks yet',
      {'log.ts': [['checkEntries(entries, prevLogTerm);', '']]});
    await host.close();

    expect(whole).to.deep.equal(later.filter(({name}) => /^bad-/.test(name)));
    expect(unchecked.length).to.be.below(whole.length);
  });
});

describe('the function to fix after a few tests', () => {
  it('is found with the help of earlier steps that were not selected', async () => {
    const selection = {
      lab: '1', tests: ['bad-term-5'], file: 'log.ts',
      forgotten: 'checkEntries(entries, prevLogTerm);',
    };

    const helped = await namedAfter(selection, {isSelection: true});
    const alone = await namedAfter(selection, {});

    expect(helped?.place).to.match(/^appendEntries /);
    expect(helped?.otherPlaces, 'the passed tests must count').to.not.eql(alone?.otherPlaces);
  });

  it('is found from a later failure if the first is too long to be repeated', async () => {
    const selection = {
      lab: '1', tests: ['long-log', 'bad-term-4'], claimedEvents: [60_000, 5_000], file: 'log.ts',
      forgotten: 'checkEntry(entry, \'entry\', this.lastTerm);',
    };

    expect((await namedAfter(selection, {}))?.place).to.include('log.ts');
  });
});

describe('the function to fix after a direct test of two functions', () => {
  it('is only a suspect, and is named together with the other one', async () => {
    const named = await namedAfter({
      lab: '7', tests: ['direct-restores-vote'], file: 'persistence.ts',
      forgotten: 'if (vote) this.disk.append(this.vote());',
    }, {});

    expect(named).to.include({fullName: 'persistence.restore', isUnsure: true});
    expect(named?.otherPlaces?.map(place => place.split(' ')[0])).to.include('answer');
  });
});
