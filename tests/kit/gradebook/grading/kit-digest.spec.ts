/** The digest of verdicts covers the code that grades, and no other code. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import {
  owningElective, verdictFiles,
} from '../../../../harness/grade/verdicts/verdict-files';
import {root} from '../../../../harness/host/register.js';
import {allParts, findOwner} from '../../../../harness/parts/all-parts';
import {withLoadedFiles} from '../../../../harness/parts/imports';
import {liesIn, listKitFiles, toKitPath} from '../../../../harness/parts/kit-files';
import type {RuleRow} from '../../../../harness/scenario/rules/row';
import {RULE_TABLE, describeHarms} from '../../../../harness/scenario/rules/table';
import {existing} from '../../kit-paths';

/** Loads the engine and all scenarios as a worker does, and prints what Node.js has loaded. */
const LOAD_GRADER = `
  require('./harness/host/register.js');
  require('./harness/grade/engine/grade-submission.ts');
  const {registry} = require('./harness/scenario/registry.ts');
  for (const lab of require('./harness/scenario/labs.ts').allLabs()) {
    registry.scenariosOf(lab);
    registry.hiddenScenariosOf(lab);
  }
  require('node:fs').writeSync(1, Object.keys(require.cache).join('\\n'));
  process.exit();
`;

describe('the digest of verdicts', () => {
  const exceptions = allParts().flatMap(part => Object.entries(part.decidesNoVerdict ?? {}));
  const importedExceptions = exceptions
    .filter(([, importers]) => importers.length > 0)
    .map(([file]) => file);

  it('covers every file that the engine and the scenarios really load, or excepts it', () => {
    const loaded = execFileSync(process.execPath, ['-e', LOAD_GRADER], {cwd: root}).toString()
      .split('\n').map(toKitPath).filter(file => /^(harness|labs|tests)\/.*\.ts$/.test(file));
    expect(loaded).to.include('harness/protocols/raft/checks/one-vote.ts');
    const known = [...verdictFiles(), ...withLoadedFiles(importedExceptions)];
    expect(loaded.filter(file => !known.includes(file))).to.deep.equal([]);
  });

  it('covers none of the exceptions, so no other file has come to import one', () => {
    const isExcepted = (file: string): boolean => exceptions.some(([place]) => liesIn(file, place));
    expect(verdictFiles().filter(isExcepted)).to.deep.equal([]);
  });

  it('covers the programs that are started by their names', () => {
    expect(verdictFiles()).to.include.members([
      'harness/guests/server.ts', 'harness/guests/paxos/server.ts',
      'harness/host/process/process-guest.js',
      'harness/host/limits/watchdog-worker.ts', 'harness/grade/sandbox/memory-watch-thread.ts',
      'harness/raft/given/placeholders/election.ts', 'reference/log.ts', 'labs/5-election/lab.ts',
    ]);
  });

  it('covers nothing of the diagnosis, the tutor, the real cluster or the tools', () => {
    const owners = new Set(verdictFiles().map(file => findOwner(file)?.part.name));
    const others = ['diagnosis', 'tutor', 'runtime', 'groups', 'tools'];
    expect(allParts().map(({name}) => name)).to.include.members(others);
    expect([...owners]).to.not.include.oneOf(others);
  });

  it('covers no command, no list of students and no report or picture', () => {
    const folders = existing(...[
      'gradebook', 'grade/cards', 'grade/intake/platforms', 'handout/hunt', 'cli', 'runner',
      'feedback', 'extras/site',
    ].map(folder => `harness/${folder}`));
    // The grader reads a submission with the same code as `hand-in`.
    const intake = existing(...['checksum.ts', 'intake', 'zip-format.ts']
      .map(name => `harness/runner/submission/${name}`));
    expect(verdictFiles().filter(file => folders.some(folder => liesIn(file, folder))))
      .to.have.members(intake.flatMap(listKitFiles));
    expect(verdictFiles().filter(file => /harness\/grade\/(model\/)?[^/]+$/.test(file)))
      .to.have.members([
        'model/found.ts', 'model/given-files.json', 'model/lab-files.ts', 'model/left-out-labs.ts',
        'model/policy.ts', 'model/sandbox-identity.ts', 'model/untouched.ts',
        'model/safety.ts',
      ].map(name => `harness/grade/${name}`));
  });

  it('counts the harms of the rule table, and neither its titles nor its advice', () => {
    const after = (change: Partial<RuleRow>) => describeHarms(
      new Map(RULE_TABLE).set('one-leader', {...RULE_TABLE.get('one-leader')!, ...change}));
    expect(after({hint: 'Why?', functions: [], cases: [{form: /a/, hint: 'Why?'}]}))
      .to.equal(describeHarms());
    expect(after({title: 'Two servers lead', isBroad: true})).to.equal(describeHarms());
    expect(after({harm: 'nothing'})).to.not.equal(describeHarms());
    expect(after({cases: [{form: /a/, harm: 'nothing'}]})).to.not.equal(describeHarms());
  });

  it('keeps an elective\'s files apart from those that all labs share', () => {
    expect(owningElective('harness/protocols/paxos/ballots.ts')).to.equal('paxos');
    expect(owningElective('harness/guests/shards/perform.ts')).to.equal('shards');
    expect(owningElective('harness/protocols/raft/index.ts')).to.equal(undefined);
  });
});
