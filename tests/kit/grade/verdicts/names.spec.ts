/** What the name of a verdict depends on, and what it does not. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {tasksOf} from '../../../../harness/grade/engine/tasks';
import {placeName, verdictName} from '../../../../harness/grade/verdicts/names';
import type {Circumstances} from '../../../../harness/grade/verdicts/names';
import {reachedFrom} from '../../../../harness/grade/verdicts/spec-digest';
import {root} from '../../../../harness/host/register.js';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';

const about: Circumstances = {
  rooms: 'rooms', tier: 1, testsSeed: 1, texts: new Map([['log.ts', Buffer.from('log')]]),
};
const withFile = (name: string): Circumstances =>
  ({...about, texts: new Map([...about.texts, [name, Buffer.from('text')]])});

describe('the name of a verdict', () => {
  const lab3 = findLab('3');
  const name = placeName(lab3, 'own', about);

  it('has in it what the boxes of a lab can import, and how they are run', () => {
    for (const file of ['terms.ts', 'tests/log.test.ts', 'mine.ts']) {
      expect(placeName(lab3, 'own', withFile(file)), file).not.to.equal(name);
    }
    for (const file of ['commit.ts', 'kv-store.ts', 'tests/mine.test.ts', 'notes/mine.ts']) {
      expect(placeName(lab3, 'own', withFile(file)), file).to.equal(name);
    }
    expect(placeName(lab3, 'stood in', about)).not.to.equal(name);
    for (const change of [{rooms: 'others'}, {tier: 2}, {testsSeed: 2}, {deadlineMs: 9}] as const) {
      expect(placeName(lab3, 'own', {...about, ...change})).not.to.equal(name);
    }
  });

  it('has in it the version of Node.js, and the machine\'s kind', () => {
    for (const part of ['version', 'platform', 'arch'] as const) {
      const own = Object.getOwnPropertyDescriptor(process, part)!;
      Object.defineProperty(process, part, {...own, value: 'another'});
      const other = placeName(lab3, 'own', about);
      Object.defineProperty(process, part, own);
      expect(other, part).not.to.equal(name);
    }
  });

  it('has in it the seeds, which follow from the secret and not from the student', () => {
    const random = (secret: string): string => tasksOf(lab3, {
      ...DEFAULT_POLICY, hiddenSeeds: {count: 2, secret},
    }).filter(({seeds}) => seeds.length > 1).map(task => verdictName(task)).join();
    expect(random('one')).to.equal(random('one'));
    expect(random('one')).not.to.equal(random('another'));
  });

  it('has in it the spec file with all that it reaches, and no other spec file', () => {
    const reached = (file: string): readonly string[] =>
      [...reachedFrom([path.join(root, file)]).keys()].map(one =>
        path.relative(root, one).split(path.sep).join('/'));
    expect(reached('tests/5-election/01-votes.spec.ts')).to.include('tests/5-election/ballot.ts');
    const own = reached('tests/1-log/07-own-tests.spec.ts');
    const variants = fs.readdirSync(path.join(root, 'tests/1-log/variants/broken'));
    expect(own).to.include.members(variants.map(one => `tests/1-log/variants/broken/${one}`));
    for (const files of [own, reached('tests/7-kv/c-08-random-worlds.spec.ts')]) {
      expect(files.filter(file => file.endsWith('.spec.ts'))).to.have.length(1);
    }
  });
});
