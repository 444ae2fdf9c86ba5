/** A step has the one command that `status` prints, and a Question has its answer. */
import {expect} from 'chai';
import {carriedChoice} from '../../../harness/handout/carried-choice';
import {choose} from '../../../harness/handout/choice';
import type {Choice} from '../../../harness/handout/choice';
import {labPage} from '../../../harness/handout/pages/pages';
import type {LastRelease} from '../../../harness/handout/releases';
import {studentPackage} from '../../../harness/handout/student-package';
import {listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import {stepTextsIn, unitsOf} from '../../../harness/feedback/progress/units';
import {fullTitleOf} from '../../../harness/feedback/report/scenario-list';
import {warmUp} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {shippedLabs} from '../shipped-labs';

const COURSE = choose('0-13');
/** A stage of a step has a command of its own. feedback/progress/stages.long.spec.ts runs those. */
const STAGE_COMMAND = /^npx flotilla test \w+ --step \d+ --grep "[^"]+"$/gm;
const UNITS = unitsOf([warmUp, ...shippedLabs()], readKitFile);

function section(page: string, heading: string): string {
  return page.split(/^#{2,3} /m).find(text => text.startsWith(heading)) ?? '';
}

function countAnswers(text: string): number {
  return text.split('<summary>Answer').length - 1;
}

for (const unit of UNITS) {
  describe(`the page of ${unit.heading}`, () => {
    const page = readKitFile(unit.page);

    it('has one command for each step with tests, and no sample result', () => {
      for (const {number, greps} of unit.steps) {
        const {text} = stepTextsIn(page)
          .find(step => step.number === number && (step.partId ?? unit.id) === unit.id)!;
        for (const stage of text.match(STAGE_COMMAND) ?? []) {
          expect(stage).to.include(` test ${unit.word} --step ${number} `);
        }
        const commands =
          text.replace(STAGE_COMMAND, '').match(/^(npm|npx flotilla) test (?!mine).*/gm) ?? [];
        const wanted = greps.length > 0 ? [`npm test ${unit.word} step ${number}`] : [];
        expect(commands, `step ${number}`).to.deep.equal(wanted);
      }
      expect(page.replace(STAGE_COMMAND, '').match(/--grep|npm test --|[✔✘]|^Replay /gm))
        .to.equal(null);
    });

    it('has steps that name only tests which exist', () => {
      const titles = registry.homeScenariosOf(unit).map(fullTitleOf).join('\n');
      const texts = unit.steps.flatMap(({greps}) => greps);
      expect(texts.filter(text => !titles.includes(text))).to.deep.equal([]);
    });

    if (unit.kind === 'warm-up') return;
    it('answers each Question, and a course still gets them all', () => {
      const questions = section(page, 'Questions').split(/^\d+\. /m).slice(1);
      expect([...new Set(questions.map(countAnswers))]).to.deep.equal([1]);
      const inCourse = section(labPage(page, COURSE), 'Questions');
      expect(inCourse.match(/^\d+\. /gm)).to.have.lengthOf(questions.length);
      expect(inCourse).to.not.include('details>');
    });
  });
}

describe('the answers', () => {
  const pages = listKitFiles('labs').filter(file => file.endsWith('.md')).map(readKitFile);
  const countIn = (choice: Choice) => countAnswers(pages.map(page => labPage(page, choice)).join());

  it('are in a copy for self-study, and in a course\'s only on request', () => {
    const all = countAnswers(pages.join());
    expect(all).to.be.at.least(27);
    expect(countIn(COURSE)).to.equal(0);
    expect(countIn({...COURSE, isSelfStudy: true})).to.equal(all);
    expect(countIn({...COURSE, hasAnswers: true, guidance: 'less'})).to.equal(all);
  });

  it('stay in the next release, unless the instructor says otherwise', () => {
    const record = Buffer.from(JSON.stringify(studentPackage({...COURSE, hasAnswers: true}, [])));
    const last: Partial<LastRelease> = {labs: [1], files: new Map([['package.json', record]])};
    const next = (answers?: boolean) => carriedChoice({
      labs: '2', unlock: [], comments: undefined, assistant: undefined, hunts: false,
      courseFor: undefined, answers,
    }, last as LastRelease).hasAnswers;
    expect([next(), next(false)]).to.deep.equal([true, false]);
  });
});
