/** Downloads of every platform: whose each file is, as the names alone say. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {strayIn, submissionsIn} from '../../../../../harness/grade/intake/class-folder';
import {take} from '../../../../../harness/grade/intake/submission';
import type {PlatformName, Submission} from '../../../../../harness/grade/intake/submission';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {zipOf} from '../archives';

interface Download {
  readonly what: string;
  /** Names of entries; one with a '/' at its end is a folder with a log.ts in it. */
  readonly names: readonly string[];
  readonly submissions: Readonly<Record<string, PlatformName | undefined>>;
  readonly stray?: readonly string[];
}

const canvas = (name: string, number: string): PlatformName => ({platform: 'canvas', name, number});
const brightspace = (name: string, number: string, numbers: [string, string]): PlatformName =>
  ({platform: 'brightspace', name, number, numbers});
const ADA = canvas('lovelaceada', '41234');

const DOWNLOADS: readonly Download[] = [
  {
    what: 'Canvas with names in the code page 437',
    names: ['hoppergrace_4007_300_log.ts', 'm├╝llerj├╝rgen_4028_100_log.ts',
      'm├╝llerj├╝rgen_4028_101_terms.ts', 'τÄïΣ╝ƒ_4056_200_log.ts'],
    submissions: {
      hoppergrace_4007: canvas('hoppergrace', '4007'),
      müllerjürgen_4028: canvas('müllerjürgen', '4028'), 王伟_4056: canvas('王伟', '4056'),
    },
  },
  {
    what: 'Canvas with names in Windows-1252, as escapes, and in a code page that cannot be undone',
    names: ['mÃ¼ller_1_10_log.ts', 'm#U00fcller_2_11_log.ts', 'm???ller_3_12_log.ts',
      'müller_3_13_terms.ts'],
    submissions: {
      müller_1: canvas('müller', '1'), müller_2: canvas('müller', '2'),
      müller_3: canvas('müller', '3'),
    },
  },
  {
    what: 'Canvas with each zip unpacked into a folder, beside the zip or not',
    names: ['lovelaceada_41234_11_skeleton/', 'lovelaceada_41234_11_skeleton.zip',
      'hoppergrace_4007_12_skeleton/'],
    submissions: {lovelaceada_41234: ADA, hoppergrace_4007: canvas('hoppergrace', '4007')},
  },
  {
    what: 'Canvas with folders alone', names: ['lovelaceada_41234_11_skeleton/'],
    submissions: {lovelaceada_41234: ADA},
  },
  {
    what: 'no platform, but folders with numbers',
    names: ['team_1_2_alpha/', 'team_2_3_beta/', 'team_3_4_gamma/'],
    submissions: {team_1_2_alpha: undefined, team_2_3_beta: undefined, team_3_4_gamma: undefined},
  },
  {
    what: 'an older Moodle, with a file that was typed online',
    names: ['Ada Lovelace_501_assignsubmission_file_/', 'J├╝rgen_502_assignsubmission_file_/'],
    submissions: {
      'Ada Lovelace_501_assignsubmission_file_':
        {platform: 'moodle', name: 'Ada Lovelace', number: '501', isForAssignment: true},
      'J├╝rgen_502_assignsubmission_file_':
        {platform: 'moodle', name: 'Jürgen', number: '502', isForAssignment: true},
    },
  },
  {
    what: 'Moodle without names',
    names: ['Participant_501_assignsubmission_file/', 'Participant_502_assignsubmission_file/'],
    submissions: {
      'Participant_501_assignsubmission_file':
        {platform: 'moodle', number: '501', isForAssignment: true},
      'Participant_502_assignsubmission_file':
        {platform: 'moodle', number: '502', isForAssignment: true},
    },
  },
  {
    what: 'Blackboard with loose files, archives and percent signs',
    names: ['Lab 1%3A the log_s10000_attempt_2026-10-21-09-05-33_log.ts',
      'Lab 1%3A the log_s10000_attempt_2026-10-21-09-05-33.txt',
      'Lab 1%3A the log_s10001_attempt_2026-10-20-09-05-33_skeleton.zip'],
    submissions: {
      s10000: {platform: 'blackboard', name: 's10000'},
      s10001: {platform: 'blackboard', name: 's10001'},
    },
  },
  {
    what: 'Brightspace with a folder for each hand-in',
    names: ['104840-170649 - Ada Lovelace - Oct 23, 2026 811 PM/',
      '104840-170649 - Ada Lovelace - Oct 24, 2026 1211 AM/',
      '104841-170649 - Mary-Ann Smith - Oct 3, 2026 901 AM/', 'index.html'],
    submissions: {
      'Ada Lovelace_104840': brightspace('Ada Lovelace', '104840', ['104840', '170649']),
      'Mary-Ann Smith_104841': brightspace('Mary-Ann Smith', '104841', ['104841', '170649']),
    },
    stray: ['index.html'],
  },
  {
    what: 'Brightspace with files, the assignment first, and the day first',
    names: ['170649-1 - Ada Lovelace - 23 October, 2026 2011 - log.ts',
      '170649-2 - Ben Boole - 23 octobre 2026 20:11 - log.ts'],
    submissions: {
      'Ada Lovelace_1': brightspace('Ada Lovelace', '1', ['170649', '1']),
      'Ben Boole_2': brightspace('Ben Boole', '2', ['170649', '2']),
    },
  },
  {
    what: 'Brightspace with one student, whose number may be either',
    names: ['170649-1 - Ada Lovelace - Oct 23, 2026 811 PM/'],
    submissions: {
      'Ada Lovelace': {platform: 'brightspace', name: 'Ada Lovelace', numbers: ['170649', '1']},
    },
  },
  {
    what: 'Brightspace with only two namesakes',
    names: ['1-770 - Kim Lee - Oct 23, 2026 811 PM/', '2-770 - Kim Lee - Oct 23, 2026 811 PM/'],
    submissions: {
      'Kim Lee_1': {platform: 'brightspace', name: 'Kim Lee', numbers: ['1', '770']},
      'Kim Lee_2': {platform: 'brightspace', name: 'Kim Lee', numbers: ['2', '770']},
    },
  },
  {
    what: 'Moodle with one participant', names: ['Participant_504_assignsubmission_file/'],
    submissions: {
      Participant_504_assignsubmission_file:
        {platform: 'moodle', number: '504', isForAssignment: true},
    },
  },
  {
    what: 'Blackboard with one account that has a "_"',
    names: ['Lab_1_ada_l_attempt_2026-10-21-09-05-33_log.ts'],
    submissions: {ada_l: {platform: 'blackboard', name: 'ada_l'}},
  },
  {
    what: 'Gradescope', names: ['submission_71/', 'submission_72/', 'submission_metadata.yml'],
    submissions: {
      submission_71: {platform: 'gradescope'}, submission_72: {platform: 'gradescope'},
    },
    stray: ['submission_metadata.yml'],
  },
];

describe('a platform\'s download', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-platform-')); });
  afterEach(() => removeFolder(folder));

  function download(names: readonly string[]): readonly Submission[] {
    for (const name of names) {
      const file = path.join(folder, name, name.endsWith('/') ? 'log.ts' : '');
      fs.mkdirSync(path.dirname(file), {recursive: true});
      fs.writeFileSync(file, name.endsWith('.zip') ? zipOf({'skeleton/log.ts': name}) : name);
    }
    return submissionsIn(folder);
  }

  for (const {what, names, submissions, stray = []} of DOWNLOADS) {
    it(`is understood: ${what}`, async function understood() {
      if (process.platform === 'win32' && names.some(name => /[?:]/.test(name))) this.skip();
      const found = download(names);
      expect(Object.fromEntries(found.map(one => [one.name, one.platformName])))
        .to.deep.equal(submissions);
      expect(strayIn(folder)).to.deep.equal(stray);
      for (const one of found) expect([...(await take(one)).texts.keys()]).to.include('log.ts');
    });
  }

  it('of a class is Canvas\' in spite of single odd names', () => {
    const class60 = Array.from({length: 60}, (_, n) => `student${n}_${n + 100}_${n + 900}_log.ts`);
    const odd = ['Kim Lee_77_8_log.ts', 'student3_103_903_log (2).ts', 'other_103_7_log.ts'];
    const found = download([...class60, ...odd, 'notes.ts']);
    expect(found).to.have.length(62);
    expect(found.map(({name}) => name)).to.include.members(['Kim Lee_77', 'student3_103']);
    expect(strayIn(folder)).to.deep.equal(['notes.ts']);
  });

  it('of Blackboard has the name of each student in a text, also if accounts have a "_"', () => {
    const start = (who: string): string => `Lab_1_${who}_attempt_2026-11-03-12-00-00`;
    fs.writeFileSync(path.join(folder, `${start('a_x')}.txt`), 'Name: Ada Lovelace (a_x)\r\nx: y');
    const found = download([`${start('a_x')}_log.ts`, `${start('a_y')}_log.ts`]);
    expect(found.map(({name, platformName}) => [name, platformName?.name]))
      .to.deep.equal([['a_x', 'Ada Lovelace'], ['a_y', 'a_y']]);
  });

  it('may hold several attempts: the last one with files is the submission', async () => {
    const at = (when: string): string => `Lab 1_ada_attempt_2026-11-${when}-12-00-00`;
    const [ada, ...others] = download([
      `${at('04')}_log.ts`, `${at('03')}_log.ts`, `${at('03')}_terms.ts`, `${at('05')}.txt`]);
    expect(others).to.deep.equal([]);
    expect(ada?.attemptAt).to.equal('2026-11-04T12:00:00');
    expect(ada?.attempts?.map(({attemptAt, uploads}) => [attemptAt, uploads.length]))
      .to.deep.equal([['2026-11-03T12:00:00', 2], ['2026-11-04T12:00:00', 1]]);
    expect([...(await take(ada!)).texts.keys()]).to.deep.equal(['log.ts', 'terms.ts']);
  });

  it('of clones names each student by what the repositories do not share', () => {
    for (const name of ['raft-ada', 'raft-alan']) {
      fs.mkdirSync(path.join(folder, name, '.git'), {recursive: true});
    }
    expect(submissionsIn(folder).map(({name, platformName}) => [name, platformName]))
      .to.deep.equal([['raft-ada', {platform: 'clones', name: 'ada'}],
        ['raft-alan', {platform: 'clones', name: 'alan'}]]);
  });
});
