/**
 * A student's newer JDK builds for the course's version of Java.
 *
 * The course here has Java 11, so that JDK 17 is a newer one.
 */
import {expect} from 'chai';
import childProcess from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {buildProgram} from '../../../../harness/scenario/programs/home-build';
import {versionWarnings} from '../../../../harness/scenario/programs/home-language';
import {JAVA} from '../../../../harness/scenario/programs/languages';
import {copySettings} from '../../../../harness/scenario/course/course';
import {findLab} from '../../../../harness/scenario/labs';
import {findSubject} from '../../../../harness/scenario/subject';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {copyOf} from '../../cli/run-flotilla';
import {needJdk} from './programs';

const SINCE_JAVA_15 = '"S%d".formatted(1)';
/** A class file's eighth byte is its version of Java plus this number. */
const CLASS_VERSION_OFFSET = 44;

describe('a JDK that is newer than the course\'s', () => {
  const lab = findLab('own-raft');
  let mine: ReturnType<typeof copyOf>;
  before(() => { mine = copyOf('skeleton'); });
  after(() => mine.clean());
  beforeEach(function () { needJdk(this); });
  afterEach(() => Reflect.deleteProperty(copySettings(), 'course'));

  function write(expression: string): void {
    // The folder's name keeps the builds of earlier test runs from being reused.
    const text = `class Raft { Object name = ${expression}; } // ${encodeURI(mine.path)}`;
    fs.writeFileSync(path.join(mine.path, 'own-raft/Raft.java'), text);
  }

  function joinCourse(version: string, java: object): void {
    Object.assign(copySettings(), {course: {12: {versions: {java: version}, languages: {java}}}});
  }

  /** Returns the version of Java that the built class needs. */
  function buildFor(version: string, build = 'javac Raft.java'): number {
    const java = {name: 'java', file: 'Raft.java', build, run: 'java Raft'};
    joinCourse(version, java);
    const {folder} = buildProgram(findSubject(mine.path), lab, java);
    return fs.readFileSync(path.join(folder, 'Raft.class'))[7]! - CLASS_VERSION_OFFSET;
  }

  it('refuses newer code with the reason, also after a build for a later version', () => {
    write(SINCE_JAVA_15);
    expect(buildFor('16.0')).to.equal(16);
    expect(() => buildFor('11.0'))
      .to.throw(WrongUse, /Raft\.java:1: error: [^]*formatted[^]*nothing newer than Java 11\./);
  });

  it('tries no plain build after one that hangs, and says how long it has waited', () => {
    write('0');
    const error = Object.assign(new Error('late'), {code: 'ETIMEDOUT'});
    const spawnSync: sinon.SinonStub = sinon.stub(childProcess, 'spawnSync').callThrough();
    const builds = spawnSync.withArgs('javac', sinon.match.array.contains(['Raft.java']))
      .returns({status: null, error});
    try {
      expect(() => buildFor('11.0')).to.throw(WrongUse, 'twice, after 5 minutes each');
      expect(builds.callCount).to.equal(2);
    } finally {
      spawnSync.restore();
    }
  });

  it('does not blame the version for another error', () => {
    write('1 +');
    expect(() => buildFor('11.0')).to.throw(WrongUse, 'Raft.java:1: error')
      .with.property('message').that.does.not.include('Java 11');
  });

  it('shows no error that only its own version has', () => {
    // CharSequence has had a method of this name since Java 15.
    write('nope; abstract class Text implements CharSequence { void isEmpty() {} }');
    expect(() => buildFor('11.0')).to.throw(WrongUse, 'cannot find symbol')
      .with.property('message').that.does.not.include('cannot implement');
  });

  it('builds for itself if javac refuses --release', () => {
    write(SINCE_JAVA_15);
    expect(buildFor('1.5')).to.be.at.least(17);
  });

  it('gets the warning of hand-in too, because javac may have refused --release', async () => {
    write('1');
    joinCourse('11.0', JAVA);
    expect(String(await versionWarnings(findSubject(mine.path), lab))).to.include('has 11.0');
  });
});
