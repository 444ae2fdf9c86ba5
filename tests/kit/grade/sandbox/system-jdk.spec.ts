/** A grader installs and uses a JDK that is new enough, whatever its system's default is. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {packagesOf} from '../../../../harness/grade/sandbox/language-trial';
import {findNewerJdk} from '../../../../harness/grade/sandbox/system-jdk';
import {JAVA, listLanguages} from '../../../../harness/scenario/programs/languages';
import type {Language} from '../../../../harness/scenario/programs/languages';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {skipBecause} from '../../skip';

const OWN_COMMANDS = {file: 'Raft.java', build: 'javac Raft.java', run: 'java Raft'};

describe('the grader\'s JDK', () => {
  const {PATH = ''} = process.env;
  let folder: string;
  beforeEach(function () {
    if (process.platform === 'win32') skipBecause(this, 'needs shell scripts');
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-jdks-'));
    process.env['PATH'] = folder;
  });
  afterEach(() => {
    process.env['PATH'] = PATH;
    if (folder) removeFolder(folder);
  });

  function write(name: string, text = ''): void {
    const file = path.join(folder, name);
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, text, {mode: 0o755});
  }

  const packageName = (major: number): string => `openjdk-${major}-jdk-headless`;
  const packagesFor = (java: Partial<Language>): string =>
    listLanguages({java}).flatMap(packagesOf).join();

  for (const {row, usual, others, chosen} of [
    {row: {}, usual: 11, others: [21, 8, 17], chosen: 17},
    {row: {}, usual: 21, others: [17, 25], chosen: 21},
    {row: {}, usual: 11, others: [25, 21], chosen: 21},
    {row: {version: '21.0'}, usual: 11, others: [17, 21], chosen: 21},
    {row: {version: '11.0'}, usual: 11, others: [17], chosen: 17},
    {row: {version: '25.0'}, usual: 17, others: [8], chosen: 17},
    {row: OWN_COMMANDS, usual: 11, others: [17], chosen: 17},
    {row: {...OWN_COMMANDS, version: '11.0'}, usual: 11, others: [17], chosen: 11},
  ]) {
    it(`is ${chosen} for ${JSON.stringify(row)}, if apt has ${usual} and ${others.join()}`, () => {
      write('apt-cache', [
        '#!/bin/sh',
        `[ "$1" = depends ] && echo '  Depends: ${packageName(usual)}' && exit`,
        ...[usual, ...others].map(major => `echo '${packageName(major)} - a JDK'`),
      ].join('\n'));
      expect(packagesFor(row)).to.equal(packageName(chosen));
    });
  }

  it('is the starter\'s without apt, and the course\'s if it names packages', () => {
    expect(packagesFor({})).to.equal(packageName(17));
    expect(packagesFor({packages: ['default-jdk-headless']})).to.equal('default-jdk-headless');
  });

  it('is the oldest installed one that suffices, if the default is too old', () => {
    for (const [name, version] of [['a', '25'], ['b', '21.0.2'], ['old', '1.8.0_402']]) {
      write(`${name}/release`, `JAVA_VERSION="${version}"\n`);
      write(`${name}/bin/javac`);
    }
    write('only-a-runtime/release', 'JAVA_VERSION="17.0.1"\n');
    const choose = (language: Language, usual: string): string =>
      path.basename(findNewerJdk(language, [path.join(folder, usual, 'bin')], folder) ?? 'none');
    expect(choose(JAVA, 'old')).to.equal('b');
    expect(choose({...JAVA, version: '22.0'}, 'b')).to.equal('a');
    expect(choose({...JAVA, version: '26.0'}, 'b')).to.equal('none');
    expect(choose(JAVA, 'a')).to.equal('none');
    expect(choose(OWN_COMMANDS, 'old')).to.equal('none');
  });
});
