/**
 * The untouched skeleton of each release still counts as given, and so do its pages' unit tests.
 *
 * If their code changes, add the hashes that a failing test lists to former-skeletons.json.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {inlineExamples} from '../../../harness/handout/pages/linked-examples';
import {isUntouchedFrom} from '../../../harness/grade/model/untouched';
import {allLabs} from '../../../harness/scenario/labs';
import {hashesIn} from '../../../harness/gradebook/similarity/document';
import {givenHashes} from '../../../harness/gradebook/similarity/report';
import {findUnitExamples} from '../../../harness/gradebook/similarity/unit-examples';
import {computedOnce} from '../../../harness/system/computed-once';
import {filesBelow} from './archive';
import {LAST_RELEASE, RELEASES, unpacked} from './fixtures';
import {manualFiles} from './manual/pages';

describe('an untouched skeleton', () => {
  const given = computedOnce(givenHashes);

  for (const name of RELEASES) {
    const solution = unpacked(name, 'solution');
    const read = () => {
      const folder = path.join(solution.folder, 'skeleton');
      // The warm-up is never handed in.
      const files = filesBelow(folder).filter(file => !file.startsWith('warm-up/'));
      return new Map(files.map(file => [file, fs.readFileSync(path.join(folder, file))]));
    };

    it(`of ${name} has begun no lab`, () => {
      const texts = read();
      expect(texts.size).to.be.above(15);
      expect(allLabs().filter(lab => !isUntouchedFrom(lab, texts))).to.deep.equal([]);
    });

    it(`of ${name} has nothing that similarity compares`, () => {
      const hashes = hashesIn([...read().values()].map(String));
      expect([...hashes].filter(hash => !given().has(hash))).to.deep.equal([]);
    });
  }
});

describe('the unit tests on the pages of the last release', () => {
  const tests = unpacked(LAST_RELEASE, 'tests');
  const readReleased = (file: string): string | undefined => {
    const place = path.join(tests.folder, path.posix.relative('tests', file));
    return fs.existsSync(place) ? fs.readFileSync(place, 'utf8') : undefined;
  };

  it('have nothing that similarity compares', async () => {
    const pages = (await manualFiles()).filter(({file}) => /^(labs\/|docs\/unit-tests)/.test(file));
    const examples = pages.flatMap(({file, text}) =>
      findUnitExamples(file, inlineExamples(file, text, readReleased)));
    expect(examples.map(({name}) => name)).to.include('tests/commit.test.ts');
    const hashes = hashesIn(examples.map(({text}) => text));
    const given = givenHashes();
    expect([...hashes].filter(hash => !given.has(hash))).to.deep.equal([]);
  });
});
