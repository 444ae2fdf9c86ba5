/** Messages to an instructor about a folder whose names say too little. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {notesOnFolder, submissionsNamed} from '../../../../harness/gradebook/commands/class-named';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

interface Folder {
  readonly what: string;
  readonly files: readonly string[];
  readonly pattern?: string;
  readonly refused?: RegExp;
  readonly notes?: RegExp;
}

const CLASS = ['ada/log.ts', 'ben/log.ts', 'eve/log.ts'];

const FOLDERS: readonly Folder[] = [
  {what: 'one submission', files: ['log.ts', 'terms.ts', 'tests/log.test.ts', 'paxos/paxos.ts'],
    refused: /looks like one submission: name the folder it is in/},
  {what: 'nothing', files: ['notes.txt'], refused: /^no submission \(a folder, a zip or/},
  {what: 'files of Canvas without the number of the student', files: ['lovelaceada_1234_log.ts'],
    refused: /look like Canvas's.*: lovelaceada_1234_log\.ts\. Canvas writes "lovelaceada_1234_5/},
  {what: 'files of Blackboard without a time', files: ['Lab 1_ada_attempt_log.ts'],
    refused: /look like Blackboard's, but do not say whose.* Blackboard writes "Lab 1_ada_attempt/},
  {what: 'downloads of several labs', files: ['l1/ada_1_2_log.ts', 'l1/ben_2_3_log.ts',
    'l2/ada_1_4_log.ts', 'l2/ben_2_5_log.ts'],
  refused: /holds downloads of whole classes: name one of them \(l1, l2\)$/},
  {what: 'a class and a file of nobody', files: [...CLASS, 'log.ts', 'list.csv'],
    notes: /^Not graded, since nothing says whose they are: log\.ts\. .*\nIgnored, .*: list\.csv$/},
  {what: 'a class and a folder that Moodle named, cut off', files: [...CLASS,
    'Ada_501_assignsubmission/log.ts'],
  notes: /^Each a submission of its own, since Moodle writes names like .*: Ada_501_assignsubm/},
  {what: 'versions of an unknown platform', files: ['a@x.edu_1_lab.zip', 'a@x.edu_2_lab.zip'],
    notes: /--file-names .* several students: a@x\.edu_1_lab\.zip, a@x\.edu_2_lab\.zip$/},
  {what: 'a name beside the pattern', files: ['a@x.edu_1_log.ts', 'ben.zip'],
    pattern: '{email}_{version}_{file}', notes: /^Each a .* does not fit: ben\.zip$/},
  {what: 'no name of the pattern', files: CLASS, pattern: '{email}_{file}',
    refused: /fits the pattern "\{email\}_\{file\}": there are ada, ben, eve$/},
  {what: 'a class', files: CLASS, notes: /^$/},
];

describe('the folder of a class', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-named-')); });
  afterEach(() => removeFolder(folder));

  for (const {what, files, pattern, refused, notes = /^/} of FOLDERS) {
    it(`may hold ${what}`, () => {
      for (const file of files) {
        fs.mkdirSync(path.dirname(path.join(folder, file)), {recursive: true});
        fs.writeFileSync(path.join(folder, file), 'x');
      }
      const told = (): string =>
        notesOnFolder(folder, submissionsNamed(folder, folder, undefined, pattern), pattern)
          .join('\n');
      if (refused === undefined) expect(told()).to.match(notes);
      else expect(told).to.throw(refused);
    });
  }
});
