/** Downloads of Canvas and Moodle, named and laid out as those platforms do it. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {
  isCalled, strayIn, submissionAt, submissionsIn,
} from '../../../../harness/grade/intake/class-folder';
import {Refused, take} from '../../../../harness/grade/intake/submission';
import type {Submission} from '../../../../harness/grade/intake/submission';
import {notesOnCopies} from '../../../../harness/gradebook/people/who-is-who';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {zipOf} from './archives';

const SKELETON = {'skeleton/log.ts': 'a', 'skeleton/terms.ts': 'b'};

describe('a download', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-download-')); });
  afterEach(() => removeFolder(folder));

  /** Files by path; an object is a zip of these files. */
  function download(files: Readonly<Record<string, string | Readonly<Record<string, string>>>>,
  ): readonly Submission[] {
    for (const [name, content] of Object.entries(files)) {
      const file = path.join(folder, name);
      fs.mkdirSync(path.dirname(file), {recursive: true});
      fs.writeFileSync(file, typeof content === 'string' ? content : zipOf(content));
    }
    return submissionsIn(folder);
  }

  async function taken(submission: Submission | undefined): Promise<string> {
    try {
      const {texts, passedOver} = await take(submission!);
      const files = [...texts].map(([name, text]) => `${name}=${text.toString()}`).join(' ');
      return passedOver.length === 0 ? files : `${files}; not ${passedOver.join(', ')}`;
    } catch (error) {
      if (error instanceof Refused) return `refused: ${error.message}`;
      throw error;
    }
  }

  it('of Moodle has a folder for a student\'s zip, and one for what was typed online', async () => {
    const [ada, bob, eve] = download({
      'Ada Lovelace_501_assignsubmission_file/skeleton.zip': SKELETON,
      'Ada Lovelace_501_assignsubmission_onlinetext/onlinetext.html': '<p>Done.</p>',
      'Bob Boole_502_assignsubmission_file/log.ts': 'c',
      'Eve Hacker_503_assignsubmission_onlinetext/onlinetext.html': '<p>Sorry.</p>',
    });
    expect([ada, bob, eve].map(one => one?.name)).to.deep.equal([
      'Ada Lovelace_501_assignsubmission_file', 'Bob Boole_502_assignsubmission_file',
      'Eve Hacker_503_assignsubmission_onlinetext']);
    expect(await taken(ada)).to.equal('log.ts=a terms.ts=b; not onlinetext.html');
    expect(await taken(bob)).to.equal('log.ts=c');
    expect(await taken(eve)).to.equal('refused: there is no .ts file in it');
    expect(submissionsIn(folder)).to.have.length(3);
  });

  it('of Moodle may have no folders: the student stands before each file', async () => {
    const [ada, bob, ...others] = download({
      'Ada Lovelace_501_assignsubmission_file_log.ts': 'a',
      'Ada Lovelace_501_assignsubmission_file_terms.ts': 'b',
      'Ada Lovelace_501_assignsubmission_onlinetext_onlinetext.html': '<p>Done.</p>',
      'Bob Boole_502_assignsubmission_file_skeleton.zip': SKELETON,
    });
    expect([ada?.name, others]).to.deep.equal(['Ada Lovelace_501_assignsubmission_file', []]);
    expect(await taken(ada)).to.equal('log.ts=a terms.ts=b; not onlinetext.html');
    expect(await taken(bob)).to.equal('log.ts=a terms.ts=b');
    expect(isCalled(bob!, 'Bob Boole_502_assignsubmission_file_skeleton')).to.equal(true);
  });

  it('of Canvas gives every file a number: all of a student are one submission', async () => {
    const [boole, hopper, king, lovelace, ...others] = download({
      'lovelaceada_LATE_1234_5678_log.ts': 'a', 'lovelaceada_LATE_1234_5679_terms-1.ts': 'b',
      'lovelaceada_LATE_1234_5680_log.test.ts': 't', 'lovelaceada_LATE_1234_5681_me.pdf': 'x',
      'lovelaceada_LATE_1234_5682_log-1.ts': 'c',
      'boole_smithbob_77_5690_skeleton.zip': SKELETON,
      'boole_smithbob_77_5691_notes.zip': {'notes.md': 'x'},
      'hoppergrace_78_5692_only notes.pdf': 'x', 'king_79_text.html': 'x',
    });
    expect(others).to.deep.equal([]);
    expect(strayIn(folder)).to.deep.equal([]);
    expect([lovelace?.name, lovelace?.student, boole?.name])
      .to.deep.equal(['lovelaceada_1234', {canvasId: '1234'}, 'boole_smithbob_77']);
    expect(await taken(lovelace)).to.equal(
      'log-1.ts=c log.ts=a terms.ts=b tests/log.test.ts=t; not me.pdf');
    expect(await taken(boole)).to.equal('log.ts=a terms.ts=b; not notes.zip');
    for (const one of [hopper, king]) {
      expect(await taken(one)).to.equal('refused: there is no .ts file in it');
    }
    expect(isCalled(boole!, 'boole_smithbob_77_5690_skeleton')).to.equal(true);
  });

  it('of Canvas that was unpacked over an earlier one is told, file by file', () => {
    const submissions = download({
      'kim_11_7001_log.ts': 'a', 'kim_11_7101_log-1.ts': 'newer', 'kim_11_7102_own-1.ts': 'x',
      'kim_11_7002_own.ts': 'x', 'zoe_12_7103_log-1.ts': 'alone',
    });
    expect(notesOnCopies(submissions).join()).to.match(/^Not graded, .*: log-1\.ts of kim_11$/);
  });

  it('of Canvas may hide the names', async () => {
    const [one, other] = download({
      'anon_aB3xY_5678_log.ts': 'a', 'anon_aB3xY_5679_terms.ts': 'b',
      'LATE_anon_zZ9qQ_5680_skeleton.zip': SKELETON,
    });
    expect([one?.name, other?.name]).to.deep.equal(['anon_aB3xY', 'anon_zZ9qQ']);
    expect(await taken(one)).to.equal('log.ts=a terms.ts=b');
    expect(one?.student).to.equal(undefined);
  });

  it('with a corrected file beside the zip counts that file, and never chooses a zip', async () => {
    const [ada, bob, eve] = download({
      'ada_1_11_skeleton.zip': SKELETON, 'ada_1_12_log.ts': 'better',
      'bob_2_13_one.zip': SKELETON, 'bob_2_14_two.zip': {'log.ts': 'better'},
      'eve_3_15_one.zip': SKELETON, 'eve_3_16_broken.zip': 'no zip',
    });
    expect(await taken(ada)).to.equal(
      'log.ts=better terms.ts=b; not skeleton.zip/log.ts (the log.ts beside it counts)');
    expect(await taken(bob)).to.equal(
      'refused: one.zip and two.zip hold different versions of log.ts: hand in one of them');
    expect(await taken(eve)).to.match(/^log.ts=a terms.ts=b; not broken.zip \(this zip is damaged/);
  });

  it('is the same submission to grade-one', async () => {
    const files = {
      'Ada_501_assignsubmission_file/skeleton.zip': SKELETON,
      'Ada_501_assignsubmission_file/log.ts': 'better',
    };
    const [ada] = download(files);
    const alone = submissionAt(path.join(folder, 'Ada_501_assignsubmission_file'));
    expect(alone).to.deep.equal(ada);
    expect(await taken(alone)).to.match(/^log\.ts=better terms\.ts=b; not /);
    removeFolder(path.join(folder, 'Ada_501_assignsubmission_file'));
    download({'ada_1_11_log.ts': 'a', 'ada_1_12_terms.ts': 'b'});
    expect(await taken(submissionAt(folder))).to.equal('log.ts=a terms.ts=b');
  });

  for (const names of [
    ['kim_2026_11_lab.zip', 'lee_2026_12_lab.zip'],
    ['lab_1_2024_kim.zip', 'lab_1_2025_lee.zip', 'lab_1_2026_max.zip'],
    ['Kim_1_11_lab.zip', 'Lee_2_12_lab.zip'], ['kim_1_11_lab.zip', 'lee_2_11_lab.zip'],
  ]) {
    it(`is not seen in names that are the instructor's own: ${names.join(', ')}`, () => {
      const found = download(Object.fromEntries(names.map(name => [name, SKELETON])));
      expect(found.map(({name}) => `${name}.zip`)).to.deep.equal(names);
    });
  }

  it('may be a folder with one archive in it; in a folder with code an archive is passed over',
    async () => {
      const [ada, bob, eve] = download({
        'ada/skeleton.zip': SKELETON, 'ada/readme.txt': 'x', 'bob/log.ts': 'mine',
        'bob/backup.zip': SKELETON, 'eve/skeleton.rar': 'Rar!',
      });
      expect(await taken(ada)).to.equal('log.ts=a terms.ts=b');
      expect(await taken(bob)).to.equal('log.ts=mine; not backup.zip');
      expect(await taken(eve)).to.match(/^refused: \.rar is not read: hand in a folder/);
    });

  it('has no other student\'s archive in it, by no kind of link', async () => {
    const [ada] = download({'ada/readme.txt': 'x', 'bob.zip': SKELETON});
    fs.linkSync(path.join(folder, 'bob.zip'), path.join(folder, 'ada/skeleton.zip'));
    expect(await taken(ada)).to.match(/^refused: skeleton\.zip is a hard link .*: copy the subm/);
    fs.rmSync(path.join(folder, 'ada/skeleton.zip'));
    fs.symlinkSync(path.join(folder, 'bob.zip'), path.join(folder, 'ada/skeleton.zip'));
    expect(await taken(ada)).to.equal('refused: there is no .ts file in it');
  });

  it('has its accents in one form, however the disk stores them', () => {
    const [zoe] = download({[`${'Zoë'.normalize('NFD')}.zip`]: SKELETON});
    expect(zoe?.name).to.equal('Zoë'.normalize('NFC'));
    expect(isCalled(zoe!, 'Zoë'.normalize('NFD'))).to.equal(true);
  });
});
