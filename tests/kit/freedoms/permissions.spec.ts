/** Each thing that students may do is done by a freedom or an alternative, and keeps its points. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {filesOfAlternative} from '../alternatives/all-alternatives';
import {allFreedoms} from './lay-over';
import {BULLETS_BY_PAGE} from './offers';
import {bulletsOn, offersOn, permissionsOn, stands} from './pages';
import {permissions} from './permissions';
import {isOfOwnLab} from '../shipped-labs';

const PAGES = fs.readdirSync(path.join(root, 'labs')).flatMap(folder =>
  fs.readdirSync(path.join(root, 'labs', folder)).filter(name => name.endsWith('.md'))
    .map(name => `labs/${folder}/${name}`).filter(page => !isOfOwnLab(page)));

const CORE_PAGES = PAGES.filter(page => /^labs\/[1-7]-/.test(page));
const CORE_FILES = fs.readdirSync(path.join(root, 'skeleton'))
  .filter(name => name.endsWith('.ts')).map(name => `skeleton/${name}`);

describe('what students may do', () => {
  const freedoms = allFreedoms();
  const allowed = [...permissions, ...freedoms.flatMap(({allowedBy}) => allowedBy ?? [])];

  for (const page of PAGES) {
    for (const sentence of permissionsOn(page)) {
      it(`${page}: ${sentence}`, () => {
        expect(allowed.filter(one => one.page === page && sentence.includes(one.says)),
          'freedoms and alternatives that do so').to.not.deep.equal([]);
      });
    }
  }

  it('includes what the steps and comments of the core labs offer', () => {
    const offers = [...CORE_PAGES, ...CORE_FILES].flatMap(offersOn);
    const untried = offers.filter(offer => !allowed.some(({says}) => offer.includes(says)));
    expect(untried).to.deep.equal([]);
  });

  it('includes each bullet of "What the tests allow", as it is worded today', () => {
    for (const page of new Set([...PAGES, ...Object.keys(BULLETS_BY_PAGE)])) {
      const listed = (BULLETS_BY_PAGE[page] ?? []).map(([, text]) => text);
      expect(listed, `the bullets of ${page} in offers.ts`).to.deep.equal(bulletsOn(page));
    }
  });

  it('stands where it is said to stand, and so does what they may not do', () => {
    const named = [
      ...allowed, ...freedoms.flatMap(({forbiddenBy}) => forbiddenBy ?? []),
      ...freedoms.flatMap(({excludes}) => excludes ?? []),
    ];
    expect(named.filter(sentence => !stands(sentence))).to.deep.equal([]);
  });

  it('is shown by alternatives that are there', () => {
    const missing = permissions.filter(({shownBy}) => shownBy.includes('/') &&
      Object.keys(filesOfAlternative(shownBy)).length === 0);
    expect(missing).to.deep.equal([]);
  });

  it('has names of its own', () => {
    expect(new Set(freedoms.map(({id}) => id)).size).to.equal(freedoms.length);
  });
});
