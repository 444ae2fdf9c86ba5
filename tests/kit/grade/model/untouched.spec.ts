/**
 * Which labs have not been begun: all from one on, or nothing is known.
 *
 * Read next: engine/given-files.spec.ts, which checks the stored digests.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {isUntouchedFrom} from '../../../../harness/grade/model/untouched';
import {allLabs} from '../../../../harness/scenario/labs';

const skeleton = path.join(root, 'skeleton');

describe('a lab that was not begun', () => {
  const given = new Map(allLabs().flatMap(({files}) => files.map(({file}) => file))
    .filter(file => fs.existsSync(path.join(skeleton, file)))
    .map(file => [file, fs.readFileSync(path.join(skeleton, file))] as const));
  const untouchedIn = (texts: ReadonlyMap<string, Buffer>): readonly number[] => allLabs()
    .filter(lab => isUntouchedFrom(lab, texts)).map(({number}) => number);
  const withFile = (name: string, text: string): ReadonlyMap<string, Buffer> =>
    new Map([...given, [name, Buffer.from(text)]]);

  const all = allLabs().map(({number}) => number);
  const electives = allLabs().filter(({elective}) => elective !== undefined)
    .map(({number}) => number);
  const core = all.filter(number => !electives.includes(number));

  it('is every lab of what was given, whichever comments and ends of lines it has', () => {
    expect(given.size).to.be.greaterThan(10);
    expect(untouchedIn(given)).to.deep.equal(all);
    const ends = given.get('log.ts')!.toString().replaceAll('\n', '\r\n');
    expect(untouchedIn(withFile('log.ts', ends))).to.deep.equal(all);
    const brief = given.get('log.ts')!.toString().replace(/\/\*\*[\s\S]*?\*\//g, '/** Brief. */');
    expect(untouchedIn(withFile('log.ts', brief))).to.deep.equal(all);
    expect(untouchedIn(new Map())).to.deep.equal(all);
  });

  it('comes behind the last one of which any file has changed', () => {
    for (const {number, files, elective} of allLabs()) {
      for (const {file} of files) {
        const touched = withFile(file, `${given.get(file)?.toString() ?? ''}const mine = 1;\n`);
        // An elective has no lab behind it, and stands behind none.
        const left = elective === undefined
          ? [...electives, ...core.filter(other => other > number)]
          : all.filter(other => other !== number);
        expect(untouchedIn(touched), file).to.have.members(left);
      }
    }
  });

  it('is none beside a file that no lab asks for, but an elective, which cannot see it', () => {
    expect(untouchedIn(withFile('notes.ts', ''))).to.deep.equal(electives);
    expect(untouchedIn(withFile('__proto__', ''))).to.deep.equal(electives);
    expect(untouchedIn(withFile('states/notes.ts', ''))).to.deep.equal(all.slice(1));
  });
});
