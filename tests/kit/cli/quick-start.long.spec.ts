/**
 * What one lab costs before its first scenario, in things that can be counted: seconds differ from
 * machine to machine. Whoever needs a higher number here makes everybody wait who saves a file.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {casesToTest} from '../full-size';
import {expectNoneToMatch} from '../kit-paths';
import {ownLabs} from '../shipped-labs';
import {copyOf, flotilla} from './run-flotilla';

/** Some files more than today, so that a new check may be a file of its own. */
const LOADED_MOST = 315;
/** Other commands and protocols, and all that explains, shrinks or draws a failure. */
const NOT_NEEDED = new RegExp([
  'harness/(extras|grade|gradebook|handout|tools|tutor)/', 'harness/scenario/(programs|rules)/',
  'harness/feedback/(diagnosis|failure|picture)/',
  'harness/cli/(coverage|explore|hand-in|replay|run|update|watch)',
  'harness/protocols/(?!raft/|index|given-files)',
  'harness/protocols/raft/questions/',
  'harness/host/instrumenter/(counters|statement-marks)', 'node_modules/acorn',
  'harness/scenario/reruns/(bounded-runs|failing-story|harm|short)',
  'harness/feedback/report/(?!console-report|lab-report|look|report-ending|run-summary|' +
    'scenario-list|since-last-run|output|point-lines)',
  'harness/runner/(experiments/told-in-short|mocha/(other-reporter-run|mocha-failure)|spec-)',
].join('|'));
/** These labs' tests provoke errors in the student's code, and note their lines. */
const LABS_WITH_STACKS = ['1', '2', '7'];
/** The native compiler does their work here. Only a lab's example needs chai and sinon. */
const NOT_LOADED = /node_modules\/(typescript|ts-node|sinon|chai)\//;

interface Counts {
  readonly loaded: readonly string[];
  readonly compiled: readonly string[];
  readonly rejected: readonly string[];
}

/** Runs passing tests, by default a part of lab 1, and says what that process did. */
function countsOf(subject: string, words = ['log', '--grep', 'a log that grows']): Counts {
  const counts = path.join(subject, 'counts.json');
  const {out} = flotilla(['test', ...words, '--subject', subject], {
    COUNTS: counts, NODE_OPTIONS: `-r ${JSON.stringify(path.join(__dirname, 'counting.js'))}`,
  });
  expect(out).to.match(/\n\d+ passed, 0 failed\n$/);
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
    expectNoneToMatch(loaded, NOT_LOADED);
    expectNoneToMatch(loaded, NOT_NEEDED);
    // Each lab's lab.ts is loaded.
    expect(loaded.length - ownLabs().length).to.be.at.most(LOADED_MOST);
  });

  for (const lab of casesToTest({usual: ['5'], full: ['1', '2', '3', '4', '5', '6', '7']})) {
    it(`loads nothing for failures or other commands when lab ${lab} passes`, () => {
      // The first run parses the lab's files, to count their loops.
      countsOf(mine.path, [lab, '--seed', '1']);
      const counts = countsOf(mine.path, [lab, '--seed', '1']);

      expectNoneToMatch(counts.loaded, NOT_NEEDED);
      if (LABS_WITH_STACKS.includes(lab)) return;
      expectNoneToMatch(counts.loaded, /source-map/);
    });
  }
});
