/** The site's editor opens at the code that a step is about. */
import {expect} from 'chai';
import {listKitFiles, readKitFile} from '../../../../../../harness/parts/kit-files';
import {readTestCommand} from '../../../../../../harness/feedback/progress/command-reader';
import {unitsOf} from '../../../../../../harness/feedback/progress/units';
import {allLabs, warmUp} from '../../../../../../harness/scenario/labs';
import {
  chooseTarget, listTargets,
} from '../../../../../../harness/extras/site/page/steps/step-target';
import {findMentionsByStep} from '../../../../../../harness/extras/site/step-mentions';

const SKELETON = Object.fromEntries(listKitFiles('skeleton')
  .map(file => [file.replace('skeleton/', ''), readKitFile(file)]));

describe('the target of a step', () => {
  const labs = [warmUp, ...allLabs().filter(lab => lab.number >= 1 && lab.number <= 7)];
  for (const unit of unitsOf(labs, readKitFile)) {
    it(`is the first function that it says to write, in ${unit.heading}`, () => {
      const page = readKitFile(unit.page);
      const mentionsByStep = findMentionsByStep(page);
      const tested = page.split(/^### /m)
        .filter(text => text.split('\n').some(line => readTestCommand(line) !== undefined));
      const steps = tested.flatMap(text => {
        const name = /(?:Write|Change|one line to) `(?:[A-Z]\w*\.)?(\w+)`/.exec(text)?.[1];
        return name === undefined ? [] : {number: parseInt(text, 10), name};
      });
      expect(steps).to.not.deep.equal([]);
      for (const {number, name} of steps) {
        const target = chooseTarget(listTargets(mentionsByStep[number]!, SKELETON));
        expect(target?.name, `step ${number}`).to.equal(name);
      }
    });
  }

  const mentions = [{files: ['a.ts'], names: ['first', 'second']}];
  const textsByStyle = {
    'a function': 'export function second() { return todo(); }',
    'an arrow function': 'export const second = () => todo();',
    'a method': 'class A { async second() { todo(); } }',
    'a function behind a syntax error': 'if (a and b) {}\nfunction second() { todo(); }',
  };
  for (const [style, second] of Object.entries(textsByStyle)) {
    it(`moves on to the next unwritten one, also if that is ${style}`, () => {
      const text = `// function second()\nfunction first(second) { second(); }\n${second}`;
      expect(chooseTarget(listTargets(mentions, {'a.ts': text})))
        .to.include({name: 'second', cursor: text.indexOf('todo(')});
    });
  }

  it('moves on to a function that has nothing but a TODO', () => {
    const text = 'function first() { /* TODO(lab 6) */ go(); }\n' +
      'function second() { /* TODO(lab 6) */ }';
    expect(chooseTarget(listTargets(mentions, {'a.ts': text})))
      .to.include({name: 'second', cursor: text.lastIndexOf('TODO(')});
  });
});
