/** The page for coding assistants in a student's copy. */
import {expect} from 'chai';
import {assistantPage} from '../../../../harness/handout/pages/assistant-page';
import {ASSISTANTS, choose} from '../../../../harness/handout/choice';
import type {Assistant, Choice} from '../../../../harness/handout/choice';
import {studentReadme} from '../../../../harness/handout/pages/pages';
import {isAsked} from '../../../../harness/tutor/quiz/question-sources';
import {allLabs, findNamed, folderOf, isPlayed} from '../../../../harness/scenario/labs';

const CHOICES = [undefined, '1', '1-2', '1,2,5', '3', '6-7', '0-10', '0', '8', '9-10'];

const COMMAND = /`(?:npm|npx flotilla) (\w+) (?:-- )?([\w-]+|<token>)`/g;

function choiceWith(labs: string | undefined, assistant: Assistant): Choice {
  return {...choose(labs), assistant};
}

describe('AGENTS.md', () => {
  it('asks for a tutor unless the instructor says otherwise', () => {
    expect(assistantPage(choose(undefined))).to.equal(
      assistantPage(choiceWith(undefined, 'tutor')));
    expect(assistantPage(choose(undefined))).to.include('Do not write, complete or correct code');
  });

  it('lets free assistants write, and says that the student will be asked', () => {
    const page = assistantPage(choiceWith(undefined, 'free'));
    expect(page).to.include('You may write code').and.match(/will\s+be\s+asked about that code/);
    expect(page).to.not.include('Do not write');
  });

  it('is not there if it shall not be', () => {
    expect(assistantPage(choiceWith(undefined, 'none'))).to.equal(undefined);
    expect(studentReadme(choiceWith(undefined, 'none'))).to.not.match(/assistant|AGENTS/);
  });

  for (const labs of CHOICES) {
    it(`names only labs and commands of the copy: ${labs ?? 'the whole course'}`, () => {
      const choice = choose(labs);
      for (const assistant of ASSISTANTS.filter(one => one !== 'none')) {
        const page = assistantPage({...choice, assistant}) ?? '';
        const commands = [...page.matchAll(COMMAND)]
          .map(([, command = '', on = '']) => ({command, on}));
        expect(commands.map(({command}) => command)).to.deep.equal([
          'test', 'replay', ...choice.labs.some(isPlayed) ? ['play'] : [],
          ...choice.labs.some(isAsked) ? ['quiz'] : [],
        ]);
        for (const {on} of commands.filter(({command}) => command !== 'replay')) {
          expect(choice.labs).to.include(findNamed(on).lab);
        }
        const pages = [...page.matchAll(/labs\/([\w-]+)\/README\.md/g)].map(([, folder]) => folder);
        expect(choice.labs.map(folderOf)).to.include.members(pages);
        const [, list = ''] = /\bfor\s+labs?\s+([\d, and\n]+)\./.exec(page)!;
        expect(list.match(/\d+/g)?.map(Number)).to.deep.equal(choice.labs.map(lab => lab.number));
      }
    });
  }

  it('speaks of the Raft paper only where Raft is written', () => {
    for (const lab of allLabs()) {
      expect(/Raft\s+paper/.test(assistantPage(choose(lab.name)) ?? ''), lab.name)
        .to.equal(lab.elective === undefined);
    }
  });
});
