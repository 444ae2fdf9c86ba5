/** The order in which a class is graded: whatever takes long begins early. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {longestFirst} from '../../../../harness/gradebook/grading/longest-first';
import {root} from '../../../../harness/host/register.js';
import {coreLabs} from '../../../../harness/scenario/labs';

describe('the order of a class', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'order-'));
  const labs = coreLabs().filter(({number}) => number <= 4);

  after(() => fs.rmSync(folder, {recursive: true}));

  /** @param files by name, each of a text that stands for code. */
  const handIn = (name: string, files: Readonly<Record<string, string>>) => {
    const place = path.join(folder, name);
    fs.mkdirSync(place);
    for (const [file, text] of Object.entries(files)) {
      fs.writeFileSync(path.join(place, file), text);
    }
    return {name, path: place};
  };
  const skeleton = (file: string): string =>
    fs.readFileSync(path.join(root, 'skeleton', file), 'utf8');

  it('begins with a quick one, goes on with those who share the least code, and ends with the rest',
    async () => {
      const [log, framing, terms] = ['log.ts', 'framing.ts', 'terms.ts'] as const;
      const submissions = [
        handIn('untouched', {[log]: skeleton(log), [framing]: skeleton(framing)}),
        handIn('same', {[log]: 'a', [framing]: 'b'}),
        handIn('same-again', {[log]: 'a', [framing]: 'b'}),
        handIn('other-framing', {[log]: 'a', [framing]: 'c'}),
        handIn('other-log', {[log]: 'd', [framing]: 'b', [terms]: 'e'}),
        handIn('empty', {}),
      ];

      const ordered = await longestFirst(submissions, labs);

      expect(ordered.map(({submission}) => submission.name)).to.deep.equal([
        'untouched', 'other-log', 'other-framing', 'same', 'same-again', 'empty']);
      expect(ordered.map(({sharedLabs}) => sharedLabs))
        .to.deep.equal([[], [], [1], [1, 2], [1, 2], []]);
    });

  it('takes one large lab for longer than two small ones', async () => {
    const ordered = await longestFirst([
      handIn('small-labs', {'log.ts': 'a', 'framing.ts': 'b'}),
      handIn('large-lab', {'kv-store.ts': 'c'}),
      handIn('nothing', {}),
    ], coreLabs());
    expect(ordered[1]?.submission.name).to.equal('large-lab');
  });

  it('does not take shared code for quick, because its first run is as long as any', async () => {
    const ordered = await longestFirst([
      handIn('twin', {'log.ts': 'a', 'framing.ts': 'b'}),
      handIn('other-twin', {'log.ts': 'a', 'framing.ts': 'b'}),
      handIn('one-lab', {'log.ts': 'c'}),
      handIn('three-labs', {'log.ts': 'd', 'framing.ts': 'e', 'terms.ts': 'f'}),
    ], labs);
    expect(ordered.map(({submission}) => submission.name))
      .to.deep.equal(['one-lab', 'three-labs', 'twin', 'other-twin']);
  });
});
