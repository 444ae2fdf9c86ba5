/** `quiz` and `hunt` in the kit refuse wrong use before they do any work. */
import {expect} from 'chai';
import {Command} from 'commander';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {refuseIgnoredOptions} from '../../../../../harness/gradebook/commands/exams/command-uses';
import {addCommands} from '../../../../../harness/cli/commands';
import {examCommand} from '../../../../../harness/gradebook/commands/exams/exam';
import {
  huntInKitCommand, labsToCount,
} from '../../../../../harness/gradebook/commands/exams/hunt-in-kit';
import {checkPointsFolder} from '../../../../../harness/gradebook/commands/exams/points-folder';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';

const ALLOWED = {
  quiz: [
    'exam questions secret roster fileNames labs out requireSandbox sandboxAtMost sandboxDeno ' +
      'allowUnconfined',
    'answers out',
    'subject questions seed plain', 'subject questions seed port',
  ],
  hunt: ['grade fileNames out', 'subject plain', 'subject port'],
};

function commandNamed(name: string): Command {
  const program = new Command();
  addCommands(program);
  return program.commands.find(one => one.name() === name)!;
}

async function refusalOf(act: () => unknown): Promise<string | undefined> {
  const exit = process.exit.bind(process);
  // A command that is not refused would end mocha with exit code 0.
  process.exit = () => expect.fail('the command ran to its end');
  try {
    await act();
    return undefined;
  } catch (error) {
    expect(error).to.have.property('name', 'WrongUse');
    expect((error as Error).message).to.not.include('\n');
    return (error as Error).message;
  } finally {
    process.exit = exit;
  }
}

describe('options of quiz and hunt', () => {
  for (const name of ['quiz', 'hunt'] as const) {
    const all = commandNamed(name).options.map(option => option.attributeName());

    it(`are taken by ${name} in exactly the combinations that use them all`, async () => {
      for (let bits = 0; bits < 2 ** all.length; bits++) {
        const given = all.filter((_, n) => bits >> n & 1);
        const isAllowed = ALLOWED[name].map(words => words.split(' ')).some(use =>
          given.every(one => use.includes(one)) &&
          (use[0] === 'subject' || given.includes(use[0]!)));
        const refusal = await refusalOf(() =>
          refuseIgnoredOptions(name, undefined, Object.fromEntries(given.map(one => [one, '1']))));
        expect(refusal === undefined, given.join()).to.equal(isAllowed);
        if (!isAllowed) expect(refusal).to.match(/^--[a-z-]+ (needs|does not go with) --[a-z]/);
        expect(refusal ?? '').to.not.include('undefined');
      }
    });
  }

  it('are refused with an empty value, and an exam takes no lab', async () => {
    for (const option of ['exam', 'questions', 'secret', 'out']) {
      expect(await refusalOf(() => examCommand(undefined, {exam: 'x', [option]: ''})))
        .to.match(new RegExp(`^--${option} is empty`));
    }
    for (const options of [{exam: 'x'}, {answers: 'x'}]) {
      expect(await refusalOf(() => examCommand('election', options))).to.match(/takes no lab/);
    }
    expect(await refusalOf(() => huntInKitCommand('nowhere', [], {out: 'zz'})))
      .to.equal('--out needs --grade');
  });

  it('have the limits of an exam in the help', () => {
    expect(commandNamed('quiz').helpInformation().replace(/\s+/g, ' '))
      .to.include('1 to 50 (default: 5); with --exam, 1 to 20 (default: 4)');
  });

  it('name each lab of a hunt once, and never a mistake or a story', async () => {
    const numbers = (words: string): readonly number[] =>
      labsToCount(words.split(' ').filter(word => word !== '')).map(({number}) => number);
    expect(['', 'commit', '3 5', 'election commit commit'].map(numbers))
      .to.deep.equal([[3, 4, 5], [4], [3, 5], [4, 5]]);
    for (const words of ['commit 1', 'commit 2', 'commit 3', 'commit 5', '4 2', 'commit a.story']) {
      expect(await refusalOf(() => numbers(words)), words).to.match(/^--grade counts whole labs/);
    }
  });
});

describe('folders of an exam and a hunt', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-uses-'));
  const at = (name: string): string => path.join(folder, name);
  const commands = {
    quiz: (named: string, out: string) => examCommand(undefined, {exam: at(named), out: at(out)}),
    hunt: (named: string, out: string) =>
      huntInKitCommand(undefined, [], {grade: at(named), out: at(out)}),
  };
  before(() => {
    for (const [name, text] of Object.entries({
      'class/ada/log.ts': '', 'class/ada/election.ts': '', 'ada.zip': '', 'afile': '',
      'of-quiz/key.csv': 'submission,1\nada,a\n', 'broken/points.csv': 'a,b\n1,2\n',
      'of-hunt/points.csv': 'submission,right,questions,counted\n',
      'typed/points.csv': 'submission,right,questions\nada,1,4\n',
    })) {
      fs.mkdirSync(path.dirname(at(name)), {recursive: true});
      fs.writeFileSync(at(name), text);
    }
  });
  after(() => removeFolder(folder));

  for (const [kind, other] of [['quiz', 'hunt'], ['hunt', 'quiz']] as const) {
    const run = commands[kind];

    it(`are refused by ${kind} if they are of ${other}, a file, or broken`, async () => {
      expect(await refusalOf(() => run('class', `of-${other}`))).to.match(/its own points\.csv/);
      for (const out of ['afile', 'afile/below']) {
        expect(await refusalOf(() => run('class', out))).to.match(/afile" is a file/);
      }
      expect(await refusalOf(() => run('class', 'broken'))).to.match(/the columns should be/);
      expect(() => checkPointsFolder(kind, other === 'quiz' ? 'exam' : 'hunt'))
        .to.throw(/its own points\.csv/);
    });

    it(`are taken by ${kind} if they are its own, new, or have typed points alone`, () => {
      for (const out of [`of-${kind}`, 'new/below', 'typed']) checkPointsFolder(kind, at(out));
      expect(fs.existsSync(at('new'))).to.equal(false);
    });

    it(`get advice from ${kind} that works for a single submission`, async () => {
      for (const named of ['class/ada', 'ada.zip']) {
        expect(await refusalOf(() => run(named, 'new'))).to.match(/put it into a folder/)
          .and.not.match(/--only|grade-one/);
      }
    });
  }
});
