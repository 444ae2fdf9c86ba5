/**
 * A draft with two or three mistakes gets a short report, and its "Fix first" is worth following.
 *
 * FULL_SIZE=1 runs the thirty drafts of docs/figures.md, and compares the figure with its baseline.
 * It writes their reports to build/drafts.json.
 * Read next: named-first.ts, which draws the mistakes.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../../harness/host/folders.js';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Watchdog} from '../../../../harness/host/watchdog';
import {failureSymptom} from '../../../../harness/report/problems';
import {findNamed} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import {kitVersion, readToken} from '../../../../harness/scenario/token';
import {copyOf, flotilla} from '../../cli/run-flotilla';
import {itAtFullSize} from '../../full-size';
import {Baseline} from '../baselines/baseline';
import type {CaseResult} from '../baselines/baseline';
import {expectBaseline} from '../baselines/expect-baseline';
import {nameOf} from './listed';
import {digestOf} from './made-mutants';
import type {MadeMutant} from './made-mutants';
import {caughtInOwnLab, filesOf} from './named-first';

const LABS = ['1', '2', '3', '4', '5', '6', '7a', '7b', '7c', '7d'];
const DRAFTS = LABS.flatMap(lab => [1, 2, 3].map(number => ({lab, number})));
const LINES_MAX = 45;
const BASELINE = new Baseline('Correcting the first name removes the problem of a draft');
/** A case's name is the draft's title and the names of its mistakes, with this between them. */
const SEPARATOR = ' ## ';

const functionOf = ({inside, file}: MadeMutant) => `${inside.split('.').at(-1)} ${file}`;

/** Each mistake is in another function, and fails a test of the lab by itself. */
function drawMistakes(lab: string, number: number) {
  const mutants = caughtInOwnLab(file => filesOf(lab).includes(file));
  const digest = ({text}: MadeMutant) => digestOf([`draft ${number}`, text]);
  const shuffled = mutants.toSorted((a, b) => (digest(a) < digest(b) ? -1 : 1));
  const mutantsByFunction = new Map(shuffled.map(mutant => [functionOf(mutant), mutant]));
  const count = 2 + (LABS.indexOf(lab) + number) % 2;
  return [...mutantsByFunction.values()].slice(0, count);
}

/** Returns undefined if the reference no longer allows one of the mistakes. */
function findMistakes(lab: string, names: readonly string[]): readonly MadeMutant[] | undefined {
  const found = caughtInOwnLab(file => filesOf(lab).includes(file))
    .filter(mutant => names.includes(nameOf(mutant)));
  return found.length === names.length ? found : undefined;
}

function recordedMistakes(lab: string, title: string): readonly MadeMutant[] | undefined {
  for (const caseName of Object.keys(BASELINE.recordedResults())) {
    const [recordedTitle, ...names] = caseName.split(SEPARATOR);
    if (recordedTitle === title) return findMistakes(lab, names);
  }
  return undefined;
}

function writeDraft(mistakes: readonly MadeMutant[]) {
  const draft = copyOf('reference');
  for (const {file, from, to, replace} of mistakes.toSorted((a, b) => b.from - a.from)) {
    const target = path.join(draft.path, file);
    const text = fs.readFileSync(target, 'utf8');
    fs.writeFileSync(target, text.slice(0, from) + replace + text.slice(to));
  }
  return draft;
}

/** Returns the rule and form with which the token's run fails, or 'passed'. */
async function problemOf(token: string, mistakes: readonly MadeMutant[]) {
  const {lab, name, seed} = readToken(token)!;
  const definition = registry.find(findNamed(String(lab)).lab, name);
  const draft = writeDraft(mistakes);
  const watchdog = Watchdog.start();
  const host = new InProcessHost({watchdog});
  try {
    const {outcome} = await runSeed(definition, {subject: findSubject(draft.path), host, seed});
    if (outcome.failure === undefined) return 'passed';
    const {rule, form} = failureSymptom('', outcome.failure.parts);
    // The place of an exception moves when another mistake is taken out.
    return `${rule} ${form.replace(/ \(.*:\d+\)$/, '')}`;
  } finally {
    await host.close();
    await watchdog?.stop();
    draft.clean();
  }
}

async function followReport(lab: string, mistakes: readonly MadeMutant[]) {
  const draft = writeDraft(mistakes);
  const {out: report} = flotilla(['test', lab, '--subject', draft.path], {CI: ''});
  draft.clean();
  // Mistakes in the code for snapshots show only in 7b.
  if (report.includes('Done: Lab 7a')) return undefined;
  const [, label, name, file] = /^(Fix first|Suspects): +(\S+) \(mine\/(.*?):/m.exec(report) ?? [];
  // A token and a story's file both begin with the lab, the test and the seed.
  const [, run] = /flotilla replay \S*?(\d+-\S+?-s\d+)/.exec(report)!;
  const token = `${run}-v${kitVersion()}`;
  const remaining = mistakes.filter(mistake => functionOf(mistake) !== `${name} ${file}`);
  return {
    lab, report, label,
    lines: report.trimEnd().split('\n').length,
    mistakes: mistakes.map(({inside, change}) => `${inside}: ${change}`),
    namesMistake: remaining.length < mistakes.length,
    before: await problemOf(token, mistakes),
    after: await problemOf(token, remaining),
  };
}

type FollowedReport = NonNullable<Awaited<ReturnType<typeof followReport>>>;

function isProblemRemoved({before, after}: FollowedReport): boolean {
  return after !== before;
}

function printDetails(reports: readonly FollowedReport[]): void {
  const lengths = reports.map(({lines}) => lines);
  process.stdout.write(`Reports have ${Math.min(...lengths)} to ${Math.max(...lengths)} lines.\n`);
  for (const label of ['Fix first', 'Suspects']) {
    const labelled = reports.filter(report => report.label === label);
    const removed = labelled.filter(isProblemRemoved);
    process.stdout.write(`After "${label}": ${removed.length} of ${labelled.length}.\n`);
  }
}

describe('a draft with generated mistakes', () => {
  it('gets a report of one screen, whose first name removes the problem', async () => {
    const mistakes = findMistakes('1', [
      'log.ts RaftLog.appendEntries: left out in ' +
        '`for (const entry of added) this.entries.push(entry);`',
      'log.ts RaftLog.termAt: lastTerm for lastIncludedIndex in ' +
        '`if (index === this.lastIncludedIndex) return this.lastInclu…`',
    ]);
    expect(mistakes, 'mutants with these names').to.not.equal(undefined);
    const followed = (await followReport('1', mistakes!))!;
    expect(followed.after, followed.report).to.not.equal(followed.before);
    expect(followed.lines, followed.report).to.be.at.most(LINES_MAX);
  });

  itAtFullSize('gets one screen in each core lab, and help about as often as before', async () => {
    const results: Record<string, CaseResult> = {};
    const reports: FollowedReport[] = [];
    for (const {lab, number} of DRAFTS) {
      const title = `lab ${lab}, draft ${number}`;
      const mistakes = recordedMistakes(lab, title) ?? drawMistakes(lab, number);
      const caseName = [title, ...mistakes.map(nameOf).sort()].join(SEPARATOR);
      const followed = await followReport(lab, mistakes);
      if (followed === undefined) {
        results[caseName] = 'uncounted';
        continue;
      }
      results[caseName] = isProblemRemoved(followed) ? 'hit' : 'miss';
      reports.push(followed);
    }
    fs.writeFileSync(path.join(buildFolder, 'drafts.json'), JSON.stringify(reports, null, 2));
    printDetails(reports);
    expectBaseline(BASELINE, results);
    for (const {lines, report} of reports) expect(lines, report).to.be.at.most(LINES_MAX);
  });
});
