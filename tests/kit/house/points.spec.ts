/**
 * Every scenario states its points and where its claim comes from, and the points add up.
 *
 * Hidden scenarios state a weight: what they are worth together is the policy's hiddenShare, so
 * they count to no lab's sum.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {readKitFile} from '../../../harness/parts/kit-files';
import {findStepNumber, unitsOf} from '../../../harness/feedback/progress/units';
import {fullTitleOf, groupsOf, pointsOf} from '../../../harness/feedback/report/scenario-list';
import {allLabs, folderOf, specFilesOf} from '../../../harness/scenario/labs';
import {handoutOf} from '../../../harness/scenario/outcome';
import {registry} from '../../../harness/scenario/registry';
import {isShipped, shippedLabs} from '../shipped-labs';

describe('points', () => {
  for (const lab of allLabs()) {
    it(`of the scenarios of ${folderOf(lab)} add up to the lab's ${lab.points}`, () => {
      const scenarios = registry.scenariosOf(lab);
      const sum = scenarios.reduce((total, scenario) => total + scenario.points, 0);
      expect(scenarios.every(scenario => scenario.points > 0)).to.equal(true);
      expect(sum).to.be.closeTo(lab.points, 1e-6);
    });

    for (const part of lab.parts ?? []) {
      it(`of part ${lab.number}${part.letter} add up to ${part.points}`, () => {
        const scenarios = registry.scenariosOf(lab, part);
        const sum = scenarios.reduce((total, scenario) => total + scenario.points, 0);
        expect(sum).to.be.closeTo(part.points, 1e-6);
      });
    }

    // Parts that share the lab's page share its table, too.
    const sharesPage = lab.parts?.every(({handout}) => handout === 'README.md') ?? true;
    for (const part of sharesPage ? [undefined] : lab.parts ?? []) {
      const page = handoutOf({
        lab: lab.number, labName: lab.name, ...part === undefined ? {} : {part},
      });
      it(`of each group add up to what ${page} says`, () => {
        const groups = groupsOf(registry.scenariosOf(lab, part)).map(
          ({group, section, scenarios}) => [group, section, String(pointsOf(scenarios))]);
        expect(rowsIn(page)).to.deep.equal(groups);
      });
    }

    it(`are told once: no two scenarios of ${folderOf(lab)} have one title`, () => {
      const all = [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)];
      const titles = all.map(({section, title}) => `${section} ${title}`);
      expect(new Set(titles).size).to.equal(titles.length);
    });

    it(`are weights in the hidden scenarios of ${folderOf(lab)}, and those are all hidden`, () => {
      const hidden = registry.hiddenScenariosOf(lab);
      if (isShipped(lab)) expect(hidden.length).to.be.at.least(4);
      expect(hidden.every(({points}) => points > 0)).to.equal(true);
      for (const file of specFilesOf({lab, isHidden: true})) {
        const text = fs.readFileSync(file, 'utf8');
        expect(text, file).to.match(/^hiddenLab\(/m).and.to.not.match(/^lab\(/m);
      }
      for (const file of specFilesOf({lab})) {
        expect(fs.readFileSync(file, 'utf8'), file).to.not.match(/hiddenLab/);
      }
    });
  }
});

describe('what the pages promise about points', () => {
  it('is nothing for a step whose tests have no points, and its page says so', () => {
    for (const unit of unitsOf(shippedLabs(), readKitFile)) {
      const tests = registry.homeScenariosOf(unit);
      const sections = readKitFile(unit.page).split(/^#+ /m);
      for (const {number, title} of unit.steps) {
        const ofStep = tests.filter(test => findStepNumber(unit, fullTitleOf(test)) === number);
        if (ofStep.length === 0) continue;
        const text = sections.find(section => section.startsWith(`${number}. ${title}`)) ?? '';
        expect(text.includes('This step earns nothing alone'), `lab ${unit.id}, step ${number}`)
          .to.equal(pointsOf(ofStep) === 0);
      }
    }
  });

  it('is no share for unfinished work, and no small cost for every harmless slip', () => {
    const manual = fs.readdirSync(path.join(root, 'docs')).filter(name => name.endsWith('.md'));
    const read = (page: string): string => readKitFile(page).replace(/\s+/g, ' ');
    for (const page of ['README.md', 'HANDOUT.md', ...manual.map(name => `docs/${name}`)]) {
      const promise = /earns? (its|their) share|fails only the tests that look for it/;
      expect(promise.exec(read(page))?.[0], page).to.equal(undefined);
    }
    expect(read('HANDOUT.md')).to.include('slip that stops the cluster fails most tests');
  });
});

/** The cells of the table below "What is tested". */
function rowsIn(page: string): readonly string[][] {
  const text = fs.readFileSync(path.join(root, page), 'utf8');
  const [, tested = ''] = /^## What is tested$([^]*?)^## /m.exec(text) ?? [];
  return [...tested.matchAll(/^\| (.+) \| (.+) \| ([\d.]+) \|$/gm)].map(([, ...cells]) => cells);
}
