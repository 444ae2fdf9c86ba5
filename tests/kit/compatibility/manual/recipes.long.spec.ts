/**
 * Every recipe of every manual works: each section and table row whose title begins with "add a".
 *
 * The usual run follows only the newest version of each.
 * Read next: recipes.ts.
 */
import {expect} from 'chai';
import {bySize} from '../../full-size';
import {EditedKit} from './edited-kit';
import {distinct, isMarkdown, manualFiles, tryEach} from './pages';
import type {Excerpt} from './pages';
import {TRIALS, codeIn} from './recipes';
import type {Trial} from './recipes';

/** ../../install/own-lab.long.spec.ts follows this one. */
const OWN_LAB = /^add an elective/;
/** These tell a maintainer where to edit the kit's own code, and leave a user no file to keep. */
const FOR_MAINTAINERS = /^add a (column|command|folder|format|prediction|release|report)/;

const SECTION = /(?<=^## )Add an? .*\n(?:(?!## ).*\n)*/gm;
const ROW = /(?<=^\| )add an? .*/gm;

async function allRecipes(): Promise<readonly Excerpt[]> {
  const files = await manualFiles();
  return files.filter(isMarkdown).flatMap(page => {
    const texts = [SECTION, ROW].flatMap(pattern => page.text.match(pattern) ?? []);
    return texts.map(text => ({...page, text: text.replace(/^A/, 'a')}));
  });
}

async function followAll({fits, reads, follow}: Trial): Promise<void> {
  const recipes = await allRecipes();
  const versions = distinct(recipes.filter(({text}) => fits.test(text)), recipe => {
    const read = codeIn(recipe).filter(code => reads?.test(code));
    return [...new Set(read)].sort().join();
  });
  await tryEach(bySize({usual: versions.slice(0, 1), full: versions}), recipe => {
    const kit = new EditedKit();
    try {
      kit.addToGit();
      follow(kit, recipe);
    } finally {
      kit.remove();
    }
  });
}

describe('the recipes of each manual', () => {
  it('are all known', async () => {
    const known = [OWN_LAB, FOR_MAINTAINERS, ...TRIALS.map(({fits}) => fits)];
    await tryEach(await allRecipes(), ({text}) => {
      expect(known.some(title => title.test(text)), 'add a trial to recipes.ts').to.equal(true);
    });
  });

  for (const trial of TRIALS) {
    it(`can be followed: ${trial.fits.source.slice(1)}`, () => followAll(trial));
  }
});
