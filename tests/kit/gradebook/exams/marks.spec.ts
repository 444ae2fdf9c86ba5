/** Answers to an exam as people save them: counted if they are sure, refused in one line if not. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {marksOf} from '../../../../harness/gradebook/exams/marks';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const KEY = 'submission,exam,1,2,3,choices\nada,KXWPLM,a,b,c,4 3 3\nben,KXWPLM,b,a,,3 3\n';
/** As kits wrote it that gave exams no name. */
const OLD_KEY = 'submission,1,2,3\nada,a,b,c\nben,b,a,\n';
const CLEAN = 'submission,exam,1,2,3\nada,KXWPLM,a,b,a\nben,KXWPLM,b,,\n';
const COUNTED = ['ada 2 of 3', 'ben 1 of 2'];

describe('answers to an exam', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-marks-'));
  const list = path.join(folder, 'list.csv');
  after(() => removeFolder(folder));

  const countedIn = (place: string, key = KEY): readonly string[] => {
    fs.writeFileSync(path.join(folder, 'key.csv'), key);
    return marksOf(folder, place).map(({submission, right, questions, isThere}) =>
      isThere ? `${submission} ${right} of ${questions}` : `${submission} -`);
  };
  const counted = (text: string | Buffer, key = KEY): readonly string[] => {
    fs.writeFileSync(list, text);
    return countedIn(list, key);
  };

  const saved: Readonly<Record<string, string | Buffer>> = {
    'as it was made': CLEAN,
    'with a byte order mark, semicolons and Windows line ends':
      `\uFEFF${CLEAN.replaceAll(',', ';').replaceAll('\n', '\r\n')}`,
    'in UTF-16, with tabs': Buffer.from(`\uFEFF${CLEAN.replaceAll(',', '\t')}`, 'utf16le'),
    'with quotes around every cell':
      CLEAN.replace(/[^,\n]*(?=[,\n])/g, cell => `"${cell}"`).replace(/""(?=")/g, ''),
    'with spaces, and empty lines at the end': `${CLEAN.replaceAll(',', ' , ')}\n\n,,,,\n`,
    'in capitals': CLEAN.replace(/,[abc](?=[,\n])/g, letter => letter.toUpperCase()),
    'with brackets': CLEAN.replace(/,([abc])(?=[,\n])/g, ',$1)'),
    'with the name of the exam in small letters': CLEAN.replaceAll('KXWPLM', 'kxwplm'),
    'with columns in another order':
      '3,name,submission,1,2,exam\na,Ada L.,ada,a,b,KXWPLM\n,Ben,ben,b,,KXWPLM\n',
    'with a title above': `Exam of Monday\n${CLEAN}`,
    'without the name of the exam': 'submission,1,2,3\nada,a,b,a\nben,b,,\n',
    'with a row twice that says the same': `${CLEAN}ada,KXWPLM,a,b,a\n`,
    'with a row that was never filled in': `${CLEAN}ada,KXWPLM,,,\n`,
  };
  for (const [how, text] of Object.entries(saved)) {
    it(`are counted ${how}`, () => expect(counted(text)).to.deep.equal(COUNTED));
  }

  it('are counted with a key that does not name its exam', () => {
    expect(counted('submission,1,2,3\nada,a,b,a\nben,b,,\n', OLD_KEY)).to.deep.equal(COUNTED);
  });

  it('are counted from a folder of files that pages saved', () => {
    const answers = path.join(folder, 'answers');
    fs.mkdirSync(answers);
    const save = (name: string, text: string): void =>
      fs.writeFileSync(path.join(answers, name), text);
    save('ada.csv', 'submission,exam,1,2,3\n"ada","KXWPLM","a","b","a"\n');
    save('ben.csv', 'submission,exam,1,2\n"ben","KXWPLM","b",""\n');
    expect(countedIn(answers)).to.deep.equal(COUNTED);
  });

  it('are never a key, however it was saved and wherever it lies', () => {
    const copies = fs.mkdtempSync(path.join(folder, 'copies-'));
    const isKey = /is the key of an exam, and a key does not count as answers$/;
    for (const key of [KEY, OLD_KEY]) {
      expect(() => countedIn(path.join(folder, 'key.csv'), key)).to.throw(isKey);
      expect(() => counted(key, key)).to.throw(isKey);
    }
    for (const text of [
      KEY, KEY.toUpperCase(), `\uFEFF${KEY.replaceAll(',', ';').replaceAll('\n', '\r\n')}`,
      KEY.replace(/ben.*\n/, ''), Buffer.from(`\uFEFF${KEY.replaceAll(',', '\t')}`, 'utf16le'),
    ]) {
      fs.writeFileSync(path.join(copies, 'key.csv'), text);
      expect(() => counted(text)).to.throw(isKey);
      expect(() => countedIn(copies)).to.throw(isKey);
    }
  });

  it('are counted from the exam\'s own folder, without its key and its points', () => {
    fs.writeFileSync(list, CLEAN);
    fs.writeFileSync(path.join(folder, 'points.csv'), 'submission,right,questions\nada,1,3\n');
    expect(countedIn(`${folder}${path.sep}.`)).to.deep.equal(COUNTED);
  });

  it('need the folder of their exam', () => {
    expect(() => marksOf(path.join(folder, 'none'), list))
      .to.throw(/none" has no key\.csv: name the exam's folder with --out$/);
  });

  const refused: Readonly<Record<string, readonly [string, string]>> = {
    'to another exam': [CLEAN.replace('ben,KXWPLM', 'ben,BCDFGH'),
      '3: the answers of ben are to exam BCDFGH, and this is KXWPLM'],
    'beyond the choices': [CLEAN.replace('ada,KXWPLM,a,b', 'ada,KXWPLM,a,d'),
      '2: ada has "d" for question 2, whose choices are a to c'],
    'beyond the questions': [CLEAN.replace('b,,\n', 'b,a,c\n'),
      '3: ben has an answer to question 3, and the sheet has 2'],
    'of a student who has others': [`${CLEAN}ada,KXWPLM,c,c,c\n`,
      '4: ada has other answers in LIST:2'],
    'without a column for a question': ['submission,1,2\nada,a,b\n',
      '2: ada has a question 3, and no column is called "3"'],
    'in a column without a title': ['submission,1,2,3,\nada,a,b,a,c\n',
      '2: ada: "c" is in a column without a title'],
    'that are two letters': ['submission,1,2,3\nada,a,b,a b\n',
      '2: ada: "a b" is not an answer: a letter, or nothing'],
    'of nobody': [`${CLEAN},KXWPLM,a,b,c\n`, '4: these answers are nobody\'s'],
    'of a stranger': ['submission,1,2,3\nzoe,a,b,a\n', '2: no sheet was made for "zoe"'],
  };
  for (const [which, [text, why]] of Object.entries(refused)) {
    it(`are refused ${which}`, () => {
      expect(() => counted(text)).to.throw().with.property('message',
        `${list}:${why.replace('LIST', list)}`);
    });
  }

  it('are refused if no column, or two, has a title that is needed', () => {
    expect(() => counted('name,1\nada,a\n')).to.throw(`${list}: no column is called "submission"`);
    expect(() => counted('submission,1,1\nada,a,b\n'))
      .to.throw(`${list}: two columns are called "1"`);
  });
});
