/**
 * Every recipe of every manual works: each section and table row whose title begins with "add a".
 *
 * Read next: recipes.ts.
 */
import {expect} from 'chai';
import {itAtFullSize} from '../../full-size';
import {EditedKit} from './edited-kit';
import {distinct, isMarkdown, manualFiles, tryEach} from './pages';
import type {Excerpt} from './pages';
import {TRIALS} from './recipes';
import type {Trial} from './recipes';
import {snippetsOn} from './snippets';

/** ../../install/own-lab.long.spec.ts follows this one. */
const OWN_LAB = /^add an elective/;
/** These tell a maintainer where to edit the kit's own code, and leave a user no file to keep. */
const FOR_MAINTAINERS = /^add a (column|command|folder|release|report)/;

const SECTION = /(?<=^## )Add an? .*\n(?:(?!## ).*\n)*/gm;
const ROW = /(?<=^\| )add an? .*/gm;

/** Versions of a recipe that have the same code count as one. */
async function allRecipes(): Promise<readonly Excerpt[]> {
  const files = await manualFiles();
  const recipes = files.filter(isMarkdown).flatMap(page => {
    const texts = [SECTION, ROW].flatMap(pattern => page.text.match(pattern) ?? []);
    return texts.map(text => ({...page, text: text.replace(/^A/, 'a')}));
  });
  return distinct(recipes, recipe => {
    const [title] = recipe.text.split(/[|\n]/);
    return [title, ...snippetsOn(recipe).map(({text}) => text)].join();
  });
}

async function followAll({fits, follow}: Trial): Promise<void> {
  const recipes = await allRecipes();
  await tryEach(recipes.filter(({text}) => fits.test(text)), recipe => {
    const kit = new EditedKit();
    try {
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
    itAtFullSize(`can be followed: ${trial.fits.source.slice(1)}`, () => followAll(trial));
  }
});
