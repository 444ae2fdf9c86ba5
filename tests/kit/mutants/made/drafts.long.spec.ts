/**
 * A draft with two or three mistakes gets a short report, and its "Fix first" is worth following.
 *
 * FULL_SIZE=1 runs the thirty drafts of docs/figures.md, and writes build/drafts.json.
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
import {IS_FULL_SIZE, casesToTest} from '../../full-size';
import {digestOf} from './made-mutants';
import type {MadeMutant} from './made-mutants';
import {caughtInOwnLab, filesOf} from './named-first';

const LABS = ['1', '2', '3', '4', '5', '6', '7a', '7b', '7c', '7d'];
const DRAFTS = casesToTest({
  usual: [{lab: '1', number: 0}],
  full: LABS.flatMap(lab => [1, 2, 3].map(number => ({lab, number}))),
});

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

describe('a draft with generated mistakes', () => {
  const results: object[] = [];

  for (const {lab, number} of DRAFTS) {
    it(`gets a report of one screen: lab ${lab}, draft ${number}`, async function () {
      const result = await followReport(lab, drawMistakes(lab, number));
      if (result === undefined) {
        this.test!.title += ' (its mistakes belong to a later part)';
        this.skip();
      }
      results.push(result);
      if (IS_FULL_SIZE) {
        fs.writeFileSync(path.join(buildFolder, 'drafts.json'), JSON.stringify(results, null, 2));
      } else {
        expect(result.after, result.report).to.not.equal(result.before);
      }
      expect(result.lines, result.report).to.be.at.most(45);
    });
  }
});
