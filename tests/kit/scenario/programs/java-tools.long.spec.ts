/** The kit reads what Java's tools print, and refuses an unusable JDK in one line. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {documentFrom} from '../../../../harness/gradebook/similarity/document';
import {givenHashes} from '../../../../harness/gradebook/similarity/report';
import {prepareJavaBuild} from '../../../../harness/scenario/programs/java-build';
import type {JavaBuild} from '../../../../harness/scenario/programs/java-build';
import {adviseOnLayout, listJavaErrors} from '../../../../harness/scenario/programs/java-errors';
import {checkJdk} from '../../../../harness/scenario/programs/java-tools';
import {JAVA, findLanguage, listLanguages} from '../../../../harness/scenario/programs/languages';
import {readErrorOutput} from '../../../../harness/scenario/programs/tracebacks';
import {versionIn} from '../../../../harness/scenario/programs/versions';
import {adviseOtherLabs} from '../../../../harness/extras/real-cluster/lab-choice';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {skipBecause} from '../../skip';
import {SOLUTIONS, STARTERS, needJdk} from '../../protocols/own-raft/programs';

const NOTICE = 'Picked up JAVA_TOOL_OPTIONS: -XX:MaxRAMPercentage=75.0\n' +
  '[0.002s][warning][os,container] No memory controller in cgroup 2.1\n';

describe('Java in a policy', () => {
  it('is no default, and has the kit\'s commands if a course only names it', () => {
    expect(findLanguage(['Raft.java'], undefined)).to.equal(undefined);
    expect(findLanguage(['Raft.java'], {java: {}})).to.deep.equal({...JAVA, name: 'java'});
  });

  it('takes nothing from the kit if the course has its own commands', () => {
    const java = {file: 'Raft.java', run: 'java Raft.java'};
    expect(listLanguages({java})).to.deep.equal([{...java, name: 'java'}]);
  });

  it('has the commands that the manual states', () => {
    expect(fs.readFileSync(path.join(root, 'docs/policy.md'), 'utf8'))
      .to.include(`| \`${JAVA.build}\` | \`${JAVA.run}\` |`);
  });

  it('makes no two students similar by the given file of a starter', () => {
    const names = ['Flotilla.java', 'flotilla.go', 'flotilla.py', 'Raft.java'];
    const texts = names.map(name =>
      [name, fs.readFileSync(path.join(SOLUTIONS, name), 'utf8')] as const);
    const {files} = documentFrom({name: 'ada', origin: 'class'}, texts, givenHashes());
    expect(files.map(({name}) => name)).to.deep.equal(['Raft.java']);
  });
});

describe('the version of a JDK', () => {
  for (const [output, version] of [
    [`${NOTICE}javac 17.0.15`, '17.0'],
    ['An agent of version 3.4 is loaded\njavac 21.0.1', '21.0'],
    [`${NOTICE}info: kotlinc-jvm 1.9.22`, '1.9'],
    ['javac 21\n', '21.0'],
    ['javac 26-ea', '26.0'],
    ['openjdk version "21" 2023-09-19\nOpenJDK Runtime Environment (Zulu21.28+85)', '21.0'],
    ['java version "1.8.0_402"', '1.8'],
  ] as const) {
    it(`is ${version} in ${JSON.stringify(output)}`, () => {
      expect(versionIn(output)).to.equal(version);
    });
  }
});

describe('a JDK at home', () => {
  let folder: string;
  beforeEach(function () {
    if (process.platform === 'win32') skipBecause(this, 'needs shell scripts');
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-jdk-'));
  });
  afterEach(() => folder && removeFolder(folder));

  /** Keys are commands, and values are the bodies of their scripts. */
  function install(scripts: Readonly<Record<string, string>>): void {
    for (const [name, body] of Object.entries(scripts)) {
      fs.writeFileSync(path.join(folder, name), `#!/bin/sh\n${body}\n`, {mode: 0o755});
    }
  }

  function check(scripts: Readonly<Record<string, string>>, usesStarter = true): string {
    install(scripts);
    const tools = {compiler: path.join(folder, 'javac'), runtime: path.join(folder, 'java')};
    return checkJdk({...tools, usesStarter});
  }

  /** Prepares a build with a course's own commands. */
  function prepare(options: string, course: {version?: string} = {}): JavaBuild {
    const compiler = path.join(folder, 'javac');
    const build = `"${compiler}" ${options} Raft.java`;
    const run = `"${path.join(folder, 'java')}" Raft`;
    return prepareJavaBuild(compiler, {file: 'Raft.java', build, run, ...course}, folder);
  }

  const javaOf = (version: string): string => `echo 'openjdk version "${version}"' >&2`;
  const stub = 'echo "Unable to locate a Java Runtime." >&2; echo "Please visit" >&2; exit 1';

  for (const [machine, scripts, line] of [
    ['nothing', {}, /there is no ".*javac" on the PATH\. Install a JDK of version 17/],
    ['only a runtime', {java: javaOf('21.0.1')}, /there is no ".*javac"/],
    ['the stubs of macOS', {javac: stub, java: stub}, /not work \(Unable to locate.*\)\./],
    ['a broken JVM that warns', {javac: `printf %s '${NOTICE}No heap'; exit 1`}, /\(No heap\)/],
    ['JDK 11', {javac: 'echo javac 11.0.2', java: javaOf('11.0.2')}, /11, which is too old/],
    ['JDK 8', {javac: 'echo javac 1.8.0_402 >&2'}, /version 8, which is too old/],
    [
      'an older runtime first on the PATH', {javac: 'echo javac 21', java: javaOf('1.8.0_402')},
      /is version 8, and cannot run the classes of ".*javac" 21/,
    ],
  ] as const) {
    it(`is refused in one line on a machine with ${machine}`, () => {
      expect(() => check(scripts)).to.throw(WrongUse, line)
        .with.property('message').that.does.not.include('\n');
    });
  }

  it('may be old for a program without the starter', () => {
    expect(check({javac: 'echo javac 11.0.2', java: javaOf('17.0.1')}, false)).to.equal('11.0');
  });

  it('may be old for a Flotilla.java that is not the starter\'s', () => {
    install({javac: 'echo javac 11.0.2', java: javaOf('11.0.2')});
    const given = path.join(folder, 'Flotilla.java');
    fs.writeFileSync(given, 'class Flotilla {}');
    expect(prepare('').compilerVersion).to.equal('11.0');
    fs.copyFileSync(path.join(STARTERS, 'java/Flotilla.java'), given);
    expect(() => prepare('')).to.throw(WrongUse, 'too old for the starter');
  });

  it('may have an older runtime, if the course builds for that version', () => {
    install({javac: 'echo javac 21', java: javaOf('11.0.2')});
    for (const options of ['--release 11', '--release=8', '-source 1.8 -target 1.8']) {
      expect(prepare(options).compilerVersion, options).to.equal('21.0');
    }
    for (const options of ['', '--release 17']) {
      expect(() => prepare(options), options).to.throw(WrongUse, 'cannot run the classes');
    }
  });

  for (const [version, options, release] of [
    ['17.0', '', 17],
    ['1.8', '-sourcepath .', 8],
    ['21.0', '', undefined],
    ['25.0', '', undefined],
    ['17.0', '--release 11', undefined],
    ['17.0', '-target 21', undefined],
    ['17.0', '--source=17', undefined],
  ] as const) {
    it(`gets the release ${release} on 21, in a course with ${version} and "${options}"`, () => {
      install({javac: 'echo javac 21', java: javaOf('21.0.1')});
      expect(prepare(options, {version}).release).to.equal(release);
    });
  }

  it('may have a runtime that is as old as the course\'s', () => {
    install({javac: 'echo javac 21', java: javaOf('17.0.1')});
    expect(prepare('', {version: '17.0'}).release).to.equal(17);
  });

  it('gets a release that builds the starter, also with a course\'s own commands', () => {
    install({javac: 'echo javac 21', java: javaOf('21.0.1')});
    fs.copyFileSync(path.join(STARTERS, 'java/Flotilla.java'), path.join(folder, 'Flotilla.java'));
    expect(prepare('', {version: '11.0'}).release).to.equal(17);
  });

  it('gets no release that is too old for the starter, with the kit\'s commands', function () {
    needJdk(this);
    install({javac: 'echo javac 21'});
    const language = {...JAVA, version: '11.0'};
    expect(prepareJavaBuild(path.join(folder, 'javac'), language, folder).release).to.equal(17);
  });
});

describe('the output of javac', () => {
  const missing = (name: string): string =>
    `Raft.java:3: error: cannot find symbol\n  ${name} x;\n  ^\n  symbol:   class ${name}\n`;
  const missingPackage = (name: string): string =>
    `Raft.java:1: error: package ${name} does not exist`;

  it('is cut to its first errors, without warnings and notices', () => {
    const warning = 'Raft.java:1: warning: [removal] old\n  code\n  ^\n';
    const error = './Log.java:2: error: \';\' expected\r\n\tint a\r\n      ^\r\n';
    const shown = ['Log.java:2: error: \';\' expected', ' int a', '      ^'];
    expect(listJavaErrors(`${NOTICE}${warning}${error.repeat(5)}5 errors\n1 warning\n`))
      .to.deep.equal([...shown, ...shown, ...shown, 'These are the first 3 of 5 errors.']);
  });

  for (const [slip, output, texts, advice] of [
    ['a deleted given file', missingPackage('Flotilla'), {}, /unpack java/],
    ['a subfolder', missingPackage('util'), {}, /folder util is neither/],
    [
      'a class in another\'s file', missing('Vote'), {'Messages.java': 'record Vote() {}'},
      /^Vote is declared in Messages\.java, but javac looks for it in Vote\.java/,
    ],
    [
      'a package line', `${missing('Log')}bad source file: ./Log.java`,
      {'Log.java': '/* My\nlog */\npackage raft;\nclass Log {}'}, /^Log\.java:3 names a package/,
    ],
    ['a misspelt name', missing('Vote'), {'Log.java': '/*\nclass Vote\npackage a;*/'}, /^none$/],
  ] as const) {
    it(`gets the fitting advice for ${slip}`, () => {
      const textsByName = new Map<string, string>(Object.entries(texts));
      const folder = {textsByName, subfolders: ['util']};
      expect(adviseOnLayout(output, folder) ?? 'none').to.match(advice);
    });
  }
});

describe('an uncaught exception of Java', () => {
  it('gives the student\'s frames of its cause, and keeps the prints around it', () => {
    const lines = [
      'before',
      'Exception in thread "main" java.lang.RuntimeException: wrapped',
      '\tat Raft.main(Raft.java:9)',
      'Caused by: java.lang.IndexOutOfBoundsException: Index 3',
      'of 2',
      '\tat java.base/java.util.ArrayList.get(ArrayList.java:427)',
      '\tat raft.Raft$Log.lambda$cut$0(Log.java:4)',
      '\tat Raft.<init>(Raft.java:20)',
      '\tat Flotilla$Loop.run(Flotilla.java:270)',
      '\tat Raft.main(Raft.java:7)',
      '\t... 1 more',
      'after',
    ];
    const stack = ['Log.cut (Log.java:4)', 'Raft (Raft.java:20)'];
    expect(readErrorOutput(lines)).to.deep.equal({
      tracebacks: [{text: 'IndexOutOfBoundsException: Index 3 of 2', stack}],
      otherLines: ['before', 'after'],
    });
  });

  it('is not found in a print that only begins like one', () => {
    const lines = ['Exception in thread "main" is what I fear', 'S1 leads'];
    expect(readErrorOutput(lines)).to.deep.equal({tracebacks: [], otherLines: lines});
  });
});

describe('a real cluster whose TypeScript is not written', () => {
  it('names --program', () => {
    expect(adviseOtherLabs('raft.ts:9: createServer() is not written yet (lab 12)', 12))
      .to.include('add --program');
  });
});
