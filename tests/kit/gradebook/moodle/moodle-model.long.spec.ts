/** The model of Moodle does what the real one did, and the kit's uploads get through it. */
import {expect} from 'chai';
import sinon from 'sinon';
import {isOutdated, writeWorksheet} from '../trials/moodle-worksheet';
import {Platform} from '../trials/platform-models';
import {readColumn, readReal} from './real-moodle';
import {tickOnEachLook} from '../trials/trial-course';
import {UploadStaff} from '../trials/trial-uploads';
import type {Command} from '../trials/trial-uploads';

const [ADA, BEN] = [0, 1];

describe('the model of Moodle', () => {
  it('writes the lines of a real worksheet, byte for byte', () => {
    const gradedAt = new Date('2027-01-05T17:58:20Z');
    const text = writeWorksheet([{
      participant: 77, student: {name: 'Ada Lindqvist', email: 'ada@uni.example'}, gradedAt,
      status: 'Submitted for grading', grade: '5.60', submittedAt: new Date('2026-10-15T10:00Z'),
    }, {
      participant: 76, student: {name: 'Zoë Müller-Ñúñez', email: 'zoe@uni.example'}, gradedAt,
      status: 'No submission', grade: '0.00',
    }], 'America/New_York', 8);
    const real = readReal('new-york-worksheet-2-graded.csv');
    expect(text).to.equal(`${real.split('\n').slice(0, 3).join('\n')}\n`);
    const hidden = writeWorksheet([{participant: 22, status: 'No submission'}], 'UTC');
    expect(hidden.split('\n')[0]).to.equal(readReal('anonymous-worksheet-1.csv').split('\n')[0]);
  });

  it('skips the rows that the site in UTC skipped', () => {
    const {ada = ''} =
      readColumn(readReal('new-york-worksheet-2-graded.csv'), 'Last modified (grade)');
    const gradedAt = new Date('2027-01-05T17:58:20Z');
    expect([ada, '2027-01-05T12:58:00-05:00', '2027-01-05T12:50:00-05:00', '-']
      .map(cell => isOutdated(cell, gradedAt, 'UTC'))).to.deep.equal([true, false, true, true]);
    expect(isOutdated(ada, gradedAt, 'America/New_York')).to.equal(false);
  });

  for (const line of ['stranger@school.example,5', 'ben@school.example,10.5']) {
    it(`refuses the whole of a moodle.csv with ${line}`, () => {
      const moodle = new Platform();
      expect(() => moodle.importMoodleCsv(`Email address,Lab 1\nada@school.example,5\n${line}`))
        .to.throw('Moodle');
      expect(moodle.read(ADA, 'lab 1').text).to.equal('');
    });
  }

  it('takes a suspended student\'s grade only from moodle.csv', () => {
    const moodle = new Platform();
    moodle.suspended.add(ADA);
    expect(moodle.exportWorksheet(1)).not.to.include('Ada');
    moodle.importWorksheet(1, 'Identifier,Grade,Last modified (grade)\nParticipant 100,4,-');
    expect(moodle.read(ADA, 'lab 1').text).to.equal('');
    moodle.importMoodleCsv('Email address,Lab 1\nada@school.example,5');
    expect(moodle.read(ADA, 'lab 1').text).to.equal('5');
  });
});

describe('a course that uploads worksheets to the model', () => {
  let staff: UploadStaff;
  const run = (type: Command['type']): Promise<string> =>
    staff.run({type, who: ADA, lab: 1, amount: 5});

  async function uploadFresh(): Promise<void> {
    staff.exportAgain();
    await run('report');
    staff.upload(1);
  }

  beforeEach(async () => {
    tickOnEachLook();
    staff = new UploadStaff('worksheet');
    await run('grade');
    await staff.trial.confirmMissing();
  });
  afterEach(() => {
    sinon.restore();
    staff.trial.remove();
  });

  it('gets a correction through, although the site is east of the teacher', async () => {
    await uploadFresh();
    await run('adjust');
    await uploadFresh();
    expect(staff.platform.read(ADA, 'lab 1').text).to.equal('6');
  });

  it('uses up one attempt, however often it uploads', async () => {
    staff.platform.grantsAttempts = true;
    await uploadFresh();
    await uploadFresh();
    expect([ADA, BEN].map(who => staff.platform.countAttempts(who, 1))).to.deep.equal([2, 2]);
    expect(staff.platform.read(ADA, 'lab 1').text).to.equal('5');
  });

  it('names the grades that an import has overridden, even with "-"', async () => {
    staff.platform.importMoodleCsv('Email address,Lab 1\nada@school.example,-');
    await uploadFresh();
    expect([ADA, BEN].map(who => staff.platform.read(who, 'lab 1').text)).to.deep.equal(['', '0']);
    expect(staff.readStatus()).to.include('[cell-refused]');
  });
});
