/** Single files reach the grader whole, however a platform renames, splits or groups them. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {submissionsIn} from '../../../../harness/grade/intake/class-folder';
import {take} from '../../../../harness/grade/intake/submission';
import type {Submission} from '../../../../harness/grade/intake/submission';
import {rowsOfDownload} from '../../../../harness/gradebook/reports/formats/moodle-rows';
import {packHandIn} from '../../../../harness/runner/submission/hand-in-zip';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {writeFiles} from '../../runner/submission/drawn-skeleton';

type Files = Readonly<Record<string, string | Buffer>>;

const UUID = '3f2b8c1e-5a4d-4e7b-9c10-7d6e5f4a3b21';
const nora = (time: string): string => `5101-770 - Nora Quill - Nov 2, 2026 ${time} PM`;

describe('loose files', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-loose-')); });
  afterEach(() => removeFolder(folder));

  function download(files: Files, pattern?: string): readonly Submission[] {
    writeFiles(path.join(folder, 'class'), Object.entries(files));
    return submissionsIn(path.join(folder, 'class'), pattern);
  }

  async function textsOf(submission: Submission | undefined): Promise<Files> {
    const {texts} = await take(submission!);
    return Object.fromEntries([...texts].map(([name, text]) => [name, text.toString()]));
  }

  it('lose Canvas\' marks: helpers of electives, declarations and stories, too', async () => {
    const lock = 'import "#solution/shards/waits"; import type {T} from "#solution/types";';
    const [kim] = download({
      [`kim_4101_9001_log-${UUID}.ts`]: 'l', [`kim_4101_9002_log-${UUID}.test.ts`]: 't',
      'kim_4101_9003_lock-2.ts': lock, 'kim_4101_9004_waits-1.ts': 'w',
      'kim_4101_9005_types-1.d.ts': 'd', 'kim_4101_9006_hunt-4-1-2.ts': 'h',
    });
    expect(await textsOf(kim)).to.deep.equal({
      'log.ts': 'l', 'tests/log.test.ts': 't', 'shards/lock.ts': lock, 'shards/waits.ts': 'w',
      'types.d.ts': 'd', 'hunt-4-1.ts': 'h',
    });
  });

  it('are not guessed where two may be the imported one', async () => {
    const [kim] = download({
      'kim/log.ts': 'import "#solution/tools";', 'kim/tools-1.ts': 'a', 'kim/tools (2).ts': 'b',
    });
    expect((await take(kim!)).unclear)
      .to.deep.equal(['there is no tools.ts, but tools (2).ts and tools-1.ts: none was taken']);
  });

  it('lose their marks where two imported names differ only in punctuation', async () => {
    const log = 'import "#solution/a&b"; import "#solution/a_b";';
    const [kim] = download({'kim/log.ts': log, 'kim/a&b-3.ts': 'and', 'kim/a_b-3.ts': 'line'});
    expect(await textsOf(kim)).to.deep.equal({'log.ts': log, 'a&b.ts': 'and', 'a_b.ts': 'line'});
  });

  it('of tests never stand for a lab\'s code', async () => {
    const [kim] = download({'kim/ada_log.ts': 'l', 'kim/log_by_ada.test.ts': 't'});
    expect(await textsOf(kim)).to.include({'log.ts': 'l'});
  });

  it('add to earlier attempts, which are named; a report is no attempt', async () => {
    const [one] = download({
      [`${nora('811')}/framing.ts`]: 'f', [`${nora('811')}/network.ts`]: 'old',
      [`${nora('830')}/network.ts`]: 'new', [`${nora('900')}/report.pdf`]: 'x',
    });
    expect(await textsOf(one)).to.deep.equal({'framing.ts': 'f', 'network.ts': 'new'});
    expect(one?.attemptAt).to.equal('2026-11-02T20:30:00');
    expect((await take(one!)).origins).to.deep.equal([
      'From the attempt of 2026-11-02 20:11: framing.ts',
      'From the attempt of 2026-11-02 20:30: network.ts',
    ]);
    expect(await textsOf({...one!, ...one!.attempts![0]})).to.include({'network.ts': 'old'});
  });

  it('of earlier attempts are dropped for a zip of hand-in', async () => {
    writeFiles(path.join(folder, 'home'), [['log.ts', 'new']]);
    const {zip} = packHandIn({name: 'skeleton', folder: path.join(folder, 'home')});
    const [one] = download({
      [`${nora('811')}/log.ts`]: 'old', [`${nora('811')}/gone.ts`]: 'x',
      [`${nora('830')}/hand-in.zip`]: zip,
    });
    expect(await textsOf(one)).to.deep.equal({'log.ts': 'new'});
  });

  it('belong to a Canvas group whose name ends with a number', () => {
    const found = download({
      'team_1_4101_9031_log.ts': '', 'team_2_LATE_4103_9032_log.ts': '',
      'kim_4105_9033_20261234_log.ts': '',
    });
    expect(found.map(({name, student, isMarkedLate}) => [name, student?.canvasId, isMarkedLate]))
      .to.deep.equal([
        ['kim_4105', '4105', false], ['team_1_4101', '4101', false], ['team_2_4103', '4103', true],
      ]);
  });

  it('belong to a Moodle group with characters that no folder may have', () => {
    const rows = ['Bits & Bytes', 'Tue 10:00', 'A/B', 'AB']
      .map((group, row) => ({row, group, shown: '', student: {}, number: ''}));
    const groupsOf = (name: string): readonly string[] =>
      rowsOfDownload(rows, `${name}_31_assignsubmission_file`).map(({group}) => group);
    expect(['Bits amp; Bytes', 'Tue 1000', 'AB'].map(groupsOf))
      .to.deep.equal([['Bits & Bytes'], ['Tue 10:00'], []]);
  });

  it('of Brightspace keep namesakes apart, although one number has two names', () => {
    const found = download(Object.fromEntries([
      '5201-770 - Kim Lee - Nov 2', '5202-770 - Kim Lee - Nov 3', '5203-770 - Cleo Vance - Nov 1',
      '5203-770 - Cleo Vance-Ode - Nov 2', '5204-770 - Zo├л Marr - Nov 2',
    ].map(start => [`${start}, 2026 900 AM/log.ts`, ''])));
    expect(found.map(({name}) => name))
      .to.deep.equal(['Cleo Vance_5203', 'Kim Lee_5201', 'Kim Lee_5202', 'Zoë Marr_5204']);
  });

  it('of an unknown platform are one student\'s versions, in the order of numbers', async () => {
    const [ada, ...others] = download({
      'a_b@x.edu_9_log.ts': 'old', 'a_b@x.edu_9_terms.ts': 't', 'A_B@x.edu_10_log.ts': 'new',
    }, '{email}_{version}_{file}');
    expect([ada?.name, ada?.student, others])
      .to.deep.equal(['a_b@x.edu', {email: 'a_b@x.edu'}, []]);
    expect(await textsOf(ada)).to.deep.equal({'log.ts': 'new', 'terms.ts': 't'});
  });

  it('of an unknown platform may lie in folders with a time', () => {
    const [ada] = download({'lab1 (s7) 20261103-2104/log.ts': ''}, '{any} ({id}) {time}');
    expect([ada?.name, ada?.attemptAt]).to.deep.equal(['s7', '2026-11-03T21:04:00']);
  });

  for (const [pattern, says] of [
    ['{mail}_{file}', 'has {mail}; it may have {id}, '], ['{version}_{file}', 'it needs {id}'],
    ['{id}_{id}', 'has {id} twice'], ['{id}{file}', 'needs a character before {file}'],
  ] as const) {
    it(`cannot be read by the pattern ${pattern}`, () => {
      expect(() => download({'a.ts': ''}, pattern)).to.throw(says);
    });
  }
});
