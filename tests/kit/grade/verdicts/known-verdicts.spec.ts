/** Which verdicts are found, and which are known: counted, on findings that nobody had to run. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Finding} from '../../../../harness/grade/engine/finding';
import {tasksOf} from '../../../../harness/grade/engine/tasks';
import type {Task} from '../../../../harness/grade/engine/tasks';
import {KnownVerdicts, PutOff} from '../../../../harness/grade/verdicts/known-verdicts';
import type {VerdictsOptions} from '../../../../harness/grade/verdicts/known-verdicts';
import type {Circumstances} from '../../../../harness/grade/verdicts/names';
import {forgetOtherKits} from '../../../../harness/grade/verdicts/store';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {allLabs} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const tasks = allLabs().filter(({number}) => [1, 3, 7].includes(number))
  .flatMap(lab => tasksOf(lab, DEFAULT_POLICY).slice(0, 10));
const files = {'log.ts': 'log', 'terms.ts': 'terms', 'kv-store.ts': 'store'};

interface Asking extends Partial<VerdictsOptions & Pick<Circumstances, 'specDigestOf'>> {
  /** By name; what they hold matters to nobody here. */
  readonly files?: Readonly<Record<string, string>>;
  readonly finds?: (task: Task) => Partial<Finding>;
}

const passed = (task: Task): Finding =>
  ({task, verdict: 'passed', seedsRun: 1, seedsPassed: 1, told: {}});

describe('verdicts', () => {
  let folder = '';
  /** Of each search, which tasks it had to run. */
  let ran: Task[][] = [];

  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-verdicts-'));
    ran = [];
  });
  afterEach(() => removeFolder(folder));

  function knownFor(
    {files: handedIn = files, specDigestOf, ...options}: Asking = {},
  ): KnownVerdicts {
    return new KnownVerdicts({
      tier: 1, testsSeed: 1, ...specDigestOf === undefined ? {} : {specDigestOf},
      texts: new Map(Object.entries(handedIn).map(([name, text]) => [name, Buffer.from(text)])),
    }, {folder, rooms: 'rooms', ...options});
  }

  function found(asking: Asking = {}): Promise<readonly Finding[]> {
    return knownFor(asking).findings({
      basis: 'own', tasks, find: missing => {
        ran.push([...missing]);
        return Promise.resolve(missing.map(task => ({...passed(task), ...asking.finds?.(task)})));
      },
    });
  }

  const labsRun = (): readonly number[] => [...new Set(ran.at(-1)?.map(({lab}) => lab.number))];

  it('are found once for all who hand in the same files', async () => {
    const first = await found();
    expect(await found()).to.deep.equal(first);
    expect(ran).to.deep.equal([tasks]);
  });

  it('that others need too are found and kept before the rest', async () => {
    const findings = await found({sharedLabs: [1, 3]});
    expect(ran.map(some => [...new Set(some.map(({lab}) => lab.number))]))
      .to.deep.equal([[1, 3], [7]]);
    expect(findings.map(({task}) => task)).to.deep.equal(tasks);
  });

  it('of earlier labs stay known where a later lab\'s file has changed', async () => {
    await found();
    await found({files: {...files, 'kv-store.ts': 'mended'}});
    expect(labsRun()).to.deep.equal([7]);
    await found({files: {...files, 'terms.ts': 'mended'}});
    expect(labsRun()).to.deep.equal([3, 7]);
    await found({files: {...files, 'mine.ts': 'can be imported by all'}});
    expect(labsRun()).to.deep.equal([1, 3, 7]);
  });

  it('of a corrected test are found again, and hardly any others', async () => {
    await found();
    const corrected = tasks[12]!;
    await found({
      specDigestOf: definition => (definition === corrected.definition ? 'new' : 'as before'),
    });
    expect(ran).to.have.length(2);
    // No test is as it was, as far as this store knows.
    expect(ran[1]).to.have.length(tasks.length);
    await found({
      specDigestOf: definition => (definition === corrected.definition ? 'newer' : 'as before'),
    });
    expect(ran[2]).to.include(corrected);
    expect(ran[2]).to.have.length.below(4);
  });

  it('are not kept where a limit, a death or the grader had a part in them', async () => {
    const doubtful: readonly Partial<Finding>[] = [
      {isByLimit: true},
      ...(['time', 'memory', 'output', 'process', 'unconfirmed', 'grader'] as const)
        .map(cause => ({verdict: 'failed' as const, told: {cause}})),
    ];
    const finds = (task: Task): Partial<Finding> => doubtful[tasks.indexOf(task)] ?? {};
    await found({finds});
    await found({finds});
    expect(ran[1]).to.include.members(tasks.slice(0, doubtful.length));
    expect(ran[1]).to.have.length.below(doubtful.length + 4);
  });

  it('are found again where the store is torn or was edited', async () => {
    await found();
    for (const name of fs.readdirSync(path.join(folder, 'rooms'))) {
      const file = path.join(folder, 'rooms', name);
      const text = fs.readFileSync(file, 'utf8');
      if (name.startsWith('1-')) fs.writeFileSync(file, text.slice(0, -20));
      if (name.startsWith('3-')) fs.writeFileSync(file, text.replace('"passed"', '"failed"'));
      if (name.startsWith('7-')) fs.writeFileSync(file, Buffer.from([0, 255, 10, 34]));
    }
    const again = await found();
    expect(again.every(({verdict}) => verdict === 'passed')).to.equal(true);
    for (const [lab, missing] of [[1, 1], [3, 1], [7, 10]] as const) {
      const own = ran[1]!.filter(task => task.lab.number === lab);
      expect(own, `lab ${lab}`).to.have.length.within(missing, missing + 2);
    }
    await found();
    expect(ran).to.have.length(2);
  });

  it('of other kits can be removed', async () => {
    await found();
    await found({rooms: '0123456789abcdef'});
    forgetOtherKits(folder, 'rooms');
    await found();
    expect(ran).to.have.length(2);
    await found({rooms: '0123456789abcdef'});
    expect(ran).to.have.length(3);
  });

  it('are all found anew by force', async () => {
    await found();
    await found({force: true});
    expect(ran).to.deep.equal([tasks, tasks]);
  });

  it('that another grader is finding are waited for, or the submission is put off', async () => {
    let finish = (): void => undefined;
    const first = knownFor().findings({
      basis: 'own', tasks, find: async missing => {
        await new Promise<void>(resolve => { finish = resolve; });
        return missing.map(passed);
      },
    });
    const refused = await found({mayPutOff: true}).catch((error: unknown) => error);
    expect(refused).to.be.instanceOf(PutOff);
    // What nobody else is finding is done first.
    const other = found({files: {...files, 'kv-store.ts': 'another'}});
    expect(labsRun()).to.deep.equal([7]);
    finish();
    expect(await other).to.have.length(tasks.length);
    expect(await found()).to.deep.equal(await first);
    expect(ran).to.have.length(1);
  });

  it('keep their texts, pictures and tokens when a later kit writes others', async () => {
    const many = tasksOf(allLabs().find(({number}) => number === 7)!, DEFAULT_POLICY);
    const search = (kit: string, wanted: readonly Task[]): Promise<readonly Finding[]> =>
      knownFor().findings({
        basis: 'own', tasks: wanted, find: missing => {
          ran.push([...missing]);
          const told = {text: kit, picture: kit, token: kit};
          return Promise.resolve(missing.map(task => ({...passed(task), verdict: 'failed', told})));
        },
      });
    const first = await search('earlier', many.slice(0, -1));
    const second = await search('later', many);
    expect(ran[1], 'the new task, and those that are checked').to.have.length.above(1);
    expect(second.slice(0, -1).map(({told}) => told)).to.deep.equal(first.map(({told}) => told));
  });

  it('are checked now and then: a change is a slip that costs nobody points', async () => {
    const many = tasksOf(allLabs().find(({number}) => number === 7)!, DEFAULT_POLICY);
    const [doubtful] = many;
    const find = (verdict: Finding['verdict'], missing: readonly Task[]): readonly Finding[] => {
      ran.push([...missing]);
      return missing.map(task =>
        ({...passed(task), verdict, ...task === doubtful ? {isByLimit: true as const} : {}}));
    };
    const search = (verdict: Finding['verdict']): Promise<readonly Finding[]> =>
      knownFor().findings({
        basis: 'own', tasks: many, find: missing => Promise.resolve(find(verdict, missing)),
      });
    await search('passed');
    const second = await search('failed');
    const checked = ran[1]!.filter(task => task !== doubtful);
    expect(checked).to.have.length.within(1, many.length / 20);
    for (const {task, verdict, told} of second.filter(one => checked.includes(one.task))) {
      expect([verdict, told.cause], task.definition.name).to.deep.equal(['passed', 'grader']);
    }
    expect(second.filter(({told}) => told.cause === 'grader')).to.have.length(checked.length);
    // Neither word is kept.
    await search('passed');
    expect(ran[2]).to.include.members(checked);
  });

  it('that have changed are not finished later, which would erase the slip', async () => {
    const many = tasksOf(allLabs().find(({number}) => number === 7)!, DEFAULT_POLICY);
    const putOff = {seed: 1, needsSearch: true};
    const search = (some: readonly Task[], rule: string): Promise<readonly Finding[]> =>
      knownFor().findings({
        basis: 'own', tasks: some,
        find: missing => Promise.resolve(missing.map(task =>
          ({...passed(task), verdict: 'failed', told: {rule}, putOff}))),
      });
    await search(many.slice(1), 'one-vote');
    const slips = (await search(many, 'log-matching')).filter(({told}) => told.cause === 'grader');
    expect(slips).to.have.length.above(0);
    expect(slips.filter(slip => slip.putOff !== undefined)).to.have.length(0);
  });
});
