/**
 * What one lab costs before its first scenario, in things that can be counted: seconds differ from
 * machine to machine. Whoever needs a higher number here makes everybody wait who saves a file.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {copyOf, flotilla} from './run-flotilla';

/** Some files more than today, so that a new check may be a file of its own. */
const LOADED_MOST = 260;
/** Rooms that no test of a student needs. */
const NOT_ENTERED = /harness\/(grade|handout|runtime|similarity)\//;
/** A package that labs can do without takes longer to load than the whole harness. */
const NOT_LOADED = ['mocha', 'typescript', 'ts-node', 'sinon', 'chai'];

interface Counts {
  readonly loaded: readonly string[];
  readonly compiled: readonly string[];
  readonly rejected: readonly string[];
}

/** Runs a part of lab 1, and says what that process did. */
function countsOf(subject: string): Counts {
  const counts = path.join(subject, 'counts.json');
  const {out} = flotilla(['test', 'log', '--grep', 'a log that grows', '--subject', subject], {
    COUNTS: counts, NODE_OPTIONS: `-r ${JSON.stringify(path.join(__dirname, 'counting.js'))}`,
  });
  expect(out).to.match(/\n3 passed, 0 failed\n$/);
  return JSON.parse(fs.readFileSync(counts, 'utf8')) as Counts;
}

describe('the way from a saved file to the verdict', () => {
  let mine: ReturnType<typeof copyOf>;
  let log: string;
  let afterSave: Counts;
  let unchanged: Counts;
  before(() => {
    mine = copyOf('reference');
    log = path.join(mine.path, 'log.ts');
    // The folder's name makes the text new to the cache. Its neighbours are compiled with it.
    fs.appendFileSync(log, `// Saved in ${mine.path}.\n`);
    countsOf(mine.path);
    fs.appendFileSync(log, `// Saved again in ${mine.path}.\n`);
    afterSave = countsOf(mine.path);
    unchanged = countsOf(mine.path);
  });
  after(() => mine.clean());

  it('compiles the saved file and no other', () => {
    expect(afterSave.compiled).to.deep.equal([log]);
    expect(unchanged.compiled).to.deep.equal([]);
  });

  it('finds no cached bytecode that V8 rejects', () => {
    expect(unchanged.rejected).to.deep.equal([]);
  });

  it('loads what the lab needs, and little else', () => {
    const {loaded} = unchanged;
    const packages = new Set(loaded.map(file =>
      /.*[\\/]node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/.exec(file)?.[1]));
    expect(NOT_LOADED.filter(name => packages.has(name))).to.deep.equal([]);
    expect(loaded.filter(file => NOT_ENTERED.test(file))).to.deep.equal([]);
    expect(loaded.length).to.be.at.most(LOADED_MOST);
  });
});
