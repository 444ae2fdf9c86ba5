/** A confirmation rests on facts, so it outlasts new words and ends with a new cause. */
import {expect} from 'chai';
import sinon from 'sinon';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {gzip, tarOfFiles} from '../../grade/intake/archives';
import {fullStatus} from '../trials/status-text';
import {printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';

const JOURNAL = 'results/journal.jsonl';

describe('a confirmed item', () => {
  let trial: TrialCourse;
  const status = (): string => fullStatus(trial.open());
  const listCodes = (): readonly string[] =>
    status().match(/(?<=\[|course confirm )[0-9a-f]{6}\b/g) ?? [];

  beforeEach(async () => {
    tickOnEachLook();
    trial = new TrialCourse({formats: []});
    for (const id of ['s101', 's103']) trial.handIn(`lab1/${id}`, 8);
    const archive = gzip(await tarOfFiles({'skeleton/log.ts': '// 6'}));
    trial.write('lab1/s104_pushed_2020-11-01T10-00-00Z.tgz', archive);
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  /** Each row has a cause, a file that has it, words of its item, and a file with a new cause. */
  const CASES = [
    ['a refusal', 's100/log.rar', 'is not read', 's100/log.7z'],
    ['a warning about a download', 'stray.ts', 'stray.ts', 'other.ts'],
    ['a push', 's104_pushed_2020-11-02T10-00-00Z.tgz', 'cannot be read',
      's104_pushed_2020-11-03T10-00-00Z.tgz'],
  ] as const;

  for (const [cause, file, words, laterFile] of CASES) {
    it(`about ${cause} returns only with a new cause`, async () => {
      trial.write(`lab1/${file}`, 'x');
      await trial.grade(1, 'lab1');
      expect(status()).to.include(words);
      await printedBy(() => confirmItems(trial.open(), listCodes()));
      trial.handIn('lab1/s102', 7);
      await trial.grade(1, 'lab1');
      await printedBy(() => compactCourse(trial.open()));
      expect(listCodes()).to.deep.equal([]);

      const stored = trial.read(JOURNAL);
      expect(stored).to.include(words);
      trial.write(`course/${JOURNAL}`, stored.replaceAll(words, `${words}, in other words,`));
      expect(listCodes()).to.deep.equal([]);

      trial.write(`course/${JOURNAL}`, stored);
      trial.write(`lab1/${laterFile}`, 'x');
      await trial.grade(1, 'lab1');
      expect(listCodes()).not.to.deep.equal([]);
    });
  }

  it('about an anonymous refusal stays confirmed at the reveal', async () => {
    const grade = (download: string, ...senders: string[]): Promise<string> => {
      trial.write(`${download}/${senders[0]}_assignsubmission_file/log.rar`, 'x');
      trial.write(`${download}/${senders[1]}_assignsubmission_file/log.ts`, '// 7');
      return trial.grade(1, download);
    };
    await grade('hidden', 'Participant_11', 'Participant_12');
    expect(status()).to.include('refused (withholds lab 1)');
    await printedBy(() => confirmItems(trial.open(), listCodes()));
    await grade('named', 'Ada Lovelace_11', 'Ben Moog_12');
    expect(status()).not.to.include('[not-judged]');
  });
});
