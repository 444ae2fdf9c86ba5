/**
 * feedback.zip: Canvas and Moodle find the student of each file, and the file opens as what it is
 * called. The rules that names are held against are those of the platforms' own importers.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {unzipSync} from 'fflate';
import zlib from 'node:zlib';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {feedbackZip} from '../../../../../harness/gradebook/reports/formats/feedback-zip';
import {context, failed, grade, lab, PLAIN} from './example-grades';
import type {Told} from './example-grades';

function zipped(
  grades: readonly Grade[], uploads: Readonly<Record<string, readonly string[]>> = {},
): {readonly files: ReadonlyMap<string, Buffer>; readonly told: readonly string[]} {
  const around: Told = context({uploads: new Map(Object.entries(uploads))});
  const zip = feedbackZip.write(grades, around).get('feedback.zip');
  const files = zip === undefined ? {} : unzipSync(Buffer.from(zip));
  return {
    told: around.told,
    files: new Map(Object.entries(files).map(([name, bytes]) => [name, Buffer.from(bytes)])),
  };
}

/** Canvas: the first two parts of the name that are numbers are the student and the file. */
function canvasReads(name: string): readonly string[] {
  return name.split('_').filter(part => /^\d+$/.test(part)).slice(0, 2);
}

/** Moodle: a folder's parts are the name, the participant, and the plugin's type and name. */
function moodleReads(name: string): readonly string[] {
  const [, participant = '', type = '', plugin = ''] = name.split('/')[0]!.split('_');
  return [participant, type, plugin];
}

const ada = (submission: string): Grade => ({...PLAIN, submission});

describe('feedback.zip', () => {
  it('has a folder for each participant of Moodle', async () => {
    const person = fc.record({
      name: fc.constantFrom('Ada Lovelace', 'Jürgen Müller', '王伟', 'Team 3-Kim Lee'),
      number: fc.integer({min: 1, max: 999_999}), isFlat: fc.boolean(),
    });
    await fc.assert(fc.property(person, ({name, number, isFlat}) => {
      const own = `${name}_${number}_assignsubmission_file`;
      const {files, told} = zipped([ada(own)], {[own]: isFlat ? [`${own}_log.ts`] : [own]});
      const [[file, page] = ['', '']] = files;
      expect(moodleReads(file)).to.deep.equal([String(number), 'assignsubmission', 'file']);
      expect(String(page)).to.include('<title>Feedback: ');
      expect(told).to.deep.equal([]);
    }), {seed: 1, numRuns: 20});
  });

  it('has a file of Canvas\' own for each student, with the number of student and file', () => {
    const names = ['lovelaceada_41234_5678_log.zip', 'lovelaceada_LATE_41234_5678_a_b 1.ts'];
    for (const name of names) {
      const {files} = zipped([ada('lovelaceada_41234')], {lovelaceada_41234: [name]});
      expect([...files.keys()]).to.deep.equal([name]);
      expect(canvasReads(name)).to.deep.equal(['41234', '5678']);
    }
    const {files} = zipped([ada('anon_x9Y_77')], {anon_x9Y_77: ['anon_x9Y_77_log.ts']});
    expect([...files.keys()]).to.deep.equal(['anon_x9Y_77_log.ts']);
  });

  it('answers an archive with an archive, and code with a comment', () => {
    const answer = (name: string): Buffer =>
      [...zipped([ada('a_1')], {a_1: [name]}).files.values()][0]!;
    const isPage = (bytes: Uint8Array | undefined): void => {
      expect(Buffer.from(bytes ?? []).toString()).to.match(/^<!doctype html>/i);
    };
    isPage(unzipSync(answer('a_1_2_log.zip'))['feedback.html']);
    for (const [name, unpacked] of [
      ['a_1_2_log.tar', answer('a_1_2_log.tar')],
      ['a_1_2_log.tgz', zlib.gunzipSync(answer('a_1_2_log.tgz'))],
    ] as const) {
      expect(unpacked.subarray(0, 13).toString(), name).to.equal('feedback.html');
      isPage(unpacked.subarray(512));
    }
    const mark = failed({reason: 'ends */ here', text: 'ends */ here'});
    const hostile = {...grade([lab([mark])]), submission: 'a_1'};
    const text = String([...zipped([hostile], {a_1: ['a_1_2_log.ts']}).files.values()][0]);
    expect(text).to.include('ends * / here').and.match(/^\/\*\n[^]*\n\*\/\n$/);
    expect(text.indexOf('*/')).to.equal(text.length - '*/\n'.length);
  });

  it('answers other endings, too, and gives the true reason where it cannot', () => {
    const uploads = {
      a_1: ['a_1_2_log.ts.txt'], b_3: ['b_3_4_skeleton.rar'], c_5: ['c_5_6_report.pdf'],
      Default: ['Default group_assignsubmission_file'],
    };
    const {files, told} = zipped(Object.keys(uploads).map(ada), uploads);
    expect([...files.keys()]).to.include.members([...uploads.a_1, ...uploads.b_3]);
    expect(told.join('\n')).to.match(/^.*such as a PDF.*: c_5\n.*Moodle drops .*: Default$/);
  });

  it('holds nothing of a grade that is held back, and says who gets no page', () => {
    const [one, two] = ['A_1_assignsubmission_file', 'B_2_assignsubmission_file'];
    const both = {[one]: [one], [two]: [two]};
    const {files} = zipped([ada(one), {...ada(two), held: 'why'}], both);
    expect([...files.keys()]).to.deep.equal([`${one}/feedback.html`]);
    const plain = zipped([ada('kim')], {kim: ['kim']});
    expect(plain.files.size).to.equal(0);
    expect(plain.told.join()).to.match(/^feedback\.zip: not written/);
  });

  it('gives no page to the number that a student has in another assignment', () => {
    const [now, before] = ['A_1_assignsubmission_file', 'B_2_assignsubmission_file'];
    const {files, told} = zipped([ada(now), ada(before)], {[now]: [now]});
    expect([...files.keys()]).to.deep.equal([`${now}/feedback.html`]);
    expect(told.join()).to.match(new RegExp(`no page for these, .*: ${before}$`));
    expect(feedbackZip.write([ada(before)], context()).size).to.equal(0);
  });
});
