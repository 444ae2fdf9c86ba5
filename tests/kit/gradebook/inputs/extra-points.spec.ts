/** The points of an exam, as the kit writes them and as people save them again. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {readExtraPoints} from '../../../../harness/gradebook/inputs/extra-points';
import type {ExtraLine} from '../../../../harness/grade/model/policy';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

describe('points of an exam', () => {
  let folder = '';
  before(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-points-')); });
  after(() => removeFolder(folder));

  function read(content: string | Buffer): readonly ExtraLine[] {
    const file = path.join(folder, 'points.csv');
    fs.writeFileSync(file, content);
    return readExtraPoints(file);
  }

  const ADA = {names: ['ada'], right: 3, questions: 4};
  const MUELLER = {names: ['müller'], right: 0, questions: 4};
  const SAVED: Readonly<Record<string, string | Buffer>> = {
    'as the kit writes them': 'submission,right,questions\nada,3,4\nmüller,0,4\n',
    'with semicolons': '\ufeffSubmission;Right;Questions\r\nada;3;4\r\nmüller;0;4\r\n',
    'with sep= and quotes': 'sep=;\r\n"submission";"right";"questions"\r\n"ada";"3";"4"\r\n' +
      '"müller";"0";"4"\r\n',
    'in Windows-1252': Buffer.from('submission,right,questions\nada,3,4\nmüller,0,4\n', 'latin1'),
    'as Unicode text': Buffer.from(
      '\ufeffsubmission\tright\tquestions\r\nada\t3\t4\r\nmüller\t0\t4\r\n', 'utf16le'),
    'with a title, empty rows and columns of one\'s own': 'Exam in December,,,\n,,,\n' +
      'room,submission,right,questions\nB2,ada,3,4\n,,,\nB3,müller,0,4\nB2,ada,3,4\n',
    'without answers of some': 'submission,right,questions\nada,3,4\nkim,,4\nmüller,0,4\n,,\n',
  };
  for (const [how, content] of Object.entries(SAVED)) {
    it(`are read ${how}`, () => expect(read(content)).to.deep.equal([ADA, MUELLER]));
  }

  it('may have parts of a point, and name students as a roster does', () => {
    expect(read('Matrikelnummer;Name;richtig;Fragen\n17;Kim Lee;2,5;4\n')).to.deep.equal(
      [{names: ['17', 'Kim Lee'], right: 2.5, questions: 4, isPersonal: true}]);
    expect(read('submission,right,questions\n\'=kim,1,4\n')[0]?.names).to.deep.equal(['=kim']);
  });

  const MISTAKES: readonly (readonly [string, RegExp])[] = [
    ['submission,1,2\nada,a,b\n', /: the columns should be submission, right and .*1, 2$/],
    ['', /: the columns should be .* not none$/],
    ['submission,right,questions\nada,5,4\n', /:2: right takes a number from 0 to 4, not "5"$/],
    ['submission,right,questions\nada,-1,4\n', /:2: right takes .*, not "-1"$/],
    ['submission,right,questions\nada,b,4\n', /:2: right takes .*, not "b"$/],
    ['submission,right,questions\nada,0,0\n', /:2: questions takes a number above 0, not "0"$/],
    ['submission,right,questions\nada,3,\n', /:2: questions takes a number above 0, not ""$/],
    ['submission,right,questions\n,3,4\n', /:2: nobody is named here$/],
    ['submission,right,questions\nada,3,4\nada,2,4\n', /:3: "ada" has other points on line 2$/],
  ];
  for (const [content, says] of MISTAKES) {
    it(`are refused in one line: ${says.source}`, () => {
      expect(() => read(content)).to.throw(Error, says).with.property('name', 'WrongUse');
    });
  }
});
