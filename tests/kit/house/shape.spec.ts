/**
 * Skeleton and reference are the same files with other bodies, and every mark is where it belongs.
 *
 * Comments of the reference say more: tests/kit/handout/full-comments.spec.ts compares them.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {allLabs, folderOf, needsOf, warmUp} from '../../../harness/scenario/labs';
import {declarationsOf} from './declarations';

const read = (...parts: string[]): string => fs.readFileSync(path.join(root, ...parts), 'utf8');

describe('skeleton and reference', () => {
  const files = allLabs().flatMap(lab => lab.files.map(({file}) => ({lab, file})));

  it('hold the same files', () => {
    const sources = (folder: string): string[] => (
      fs.readdirSync(path.join(root, folder), {recursive: true, encoding: 'utf8'})
        .filter(file => file.endsWith('.ts')).map(file => file.split(path.sep).join('/')).sort()
    );
    expect(sources('skeleton')).to.deep.equal(
      [...files, ...warmUp.files].map(({file}) => file).sort());
    expect(sources('reference')).to.deep.equal(sources('skeleton'));
  });

  for (const {lab, file} of files) {
    it(`declare the same: ${file}`, () => {
      const skeleton = declarationsOf(path.join(root, 'skeleton', file));
      const reference = declarationsOf(path.join(root, 'reference', file));
      expect(skeleton.head).to.equal(reference.head);
      expect(skeleton.exportedNames).to.deep.equal(reference.exportedNames);
      // The reference may have parts of its own that its bodies need; it may not promise otherwise.
      expect(reference.signatures).to.include.members([...skeleton.signatures]);
    });

    it(`mark what is to be written in ${file}, and nothing in the reference`, () => {
      const text = read('skeleton', file);
      const todos = [...text.matchAll(/return todo\((\d+), '([\w.]+)'/g)];
      const marks = [...text.matchAll(/TODO\(lab (\d+)\): /g)];
      expect(todos.length).to.be.greaterThan(0);
      expect(marks.length).to.be.at.least(todos.length);
      for (const [, number] of todos) expect(Number(number)).to.be.at.least(lab.number);
      expect(read('reference', file)).to.not.match(/TODO|todo\(/);
    });

    it(`imports no lab that its own does not need: ${file}`, () => {
      const {labs, mayUse = [], isOnRaft = false} = needsOf(lab.number);
      const used = [lab.number, ...labs, ...isOnRaft ? mayUse : []];
      const others = files.filter(one => !used.includes(one.lab.number)).map(one => one.file);
      for (const folder of ['skeleton', 'reference']) {
        for (const [, name] of read(folder, file).matchAll(/'#solution\/([\w-]+)'/g)) {
          expect(others, `${folder}/${file} imports ${name}`).to.not.include(`${name}.ts`);
        }
      }
    });
  }

  it('keep to what each handout counts: TODOs a file', () => {
    for (const {lab, file} of files) {
      const todos = [...read('skeleton', file).matchAll(/TODO\(lab (\d+)\): /g)]
        .filter(([, number]) => Number(number) === lab.number).length;
      const part = lab.parts?.find(({files: named}) => named.includes(file));
      const row = read('labs', folderOf(lab), part?.handout ?? 'README.md').split('\n')
        .find(line => line.startsWith('|') && line.includes(`skeleton/${file}`));
      expect(row, `${folderOf(lab)} has no row for skeleton/${file}`).to.not.equal(undefined);
      expect(row, `TODOs of ${file}`).to.match(new RegExp(`\\| *${todos} *\\|`));
    }
  });
});
