/**
 * Runs a submission's public tests at home, in the sandbox, under Deno and in the site's engine.
 *
 * Every place runs each test on the test's own seeds. The grader gets no secret seeds.
 * Work that decides no verdict is left out: type checks, explanations and "Fix first".
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {safeFeedback} from '../../../../harness/grade/engine/failure-feedback';
import {findIn} from '../../../../harness/grade/engine/grade-submission';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findDeno} from '../../../../harness/grade/sandbox/deno';
import {KeptSandbox} from '../../../../harness/grade/sandbox/kept-sandbox';
import {findSandbox} from '../../../../harness/grade/sandbox/sandbox';
import {Stage} from '../../../../harness/grade/sandbox/stage';
import {gradeAlone} from '../../../../harness/gradebook/points/grade-alone';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {program} from '../../cli/run-flotilla';
import {WorkerPage, buildWorker} from '../../extras/site/engine/worker-page';
import type {BuiltWorker} from '../../extras/site/engine/worker-page';
import {isThere, launch, skipWithoutBrowser} from '../../gradebook/reports/html/browser';
import {skipBecause} from '../../skip';
import type {Place, Result, Results} from './comparison';
import {findUnit, listTests, listTexts} from './submission';
import type {Submission} from './submission';

const results = require('../../../../harness/scenario/results') as
  typeof import('../../../../harness/scenario/results');
const confirming = require('../../../../harness/grade/engine/confirm') as
  typeof import('../../../../harness/grade/engine/confirm');

const POLICY = {...DEFAULT_POLICY, hiddenSeeds: {...DEFAULT_POLICY.hiddenSeeds, count: 0}};
/** The site's worker sends only the claim of a failure. */
const LOOP_CLAIM = /does not end|took too long/;

export class Places {
  private readonly sandboxes = {
    sandbox: new KeptSandbox(() => findSandbox({slot: 102})),
    deno: new KeptSandbox(() => findSandbox({slot: 103, atMost: 3, usesDeno: true})),
  };

  private readonly stubs = sinon.createSandbox();
  private workFolder = '';
  private browser: Awaited<ReturnType<typeof launch>> | undefined;
  private built: BuiltWorker | undefined;
  private worker: WorkerPage | undefined;

  /** Call it in a `before` hook. It skips the suite if this machine lacks a place. */
  async open(hook: Mocha.Context): Promise<void> {
    this.workFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-same-verdicts-'));
    if (!isThere) skipWithoutBrowser(hook);
    if (findDeno() === undefined) skipBecause(hook, 'needs Deno');
    const isSecure = await this.sandboxes.sandbox.use(async ({report}) => report.isSecure);
    if (!isSecure) skipBecause(hook, 'needs a sandbox of tier 1 or 2');

    const {resultFrom} = results;
    this.stubs.stub(results, 'resultFrom')
      .callsFake((test, runs, options) => resultFrom(test, runs, {...options, explain: false}));
    this.stubs.stub(Stage.prototype, 'typeErrors').resolves([]);
    this.stubs.stub(safeFeedback, 'functionToFix').resolves();
    this.stubs.stub(safeFeedback, 'text').returns('');
    this.stubs.stub(safeFeedback, 'card').returns(undefined);
    this.stubs.stub(safeFeedback, 'picture').returns(null);
  }

  async close(): Promise<void> {
    this.stubs.restore();
    await Promise.all(Object.values(this.sandboxes).map(sandbox => sandbox.close()));
    await this.browser?.close();
    if (this.built !== undefined) removeFolder(this.built.copy);
    removeFolder(this.workFolder);
  }

  async run(place: Place, submission: Submission): Promise<Results> {
    // The stubs would keep every run's trace.
    this.stubs.resetHistory();
    if (place === 'site') return this.runOnSite(submission);
    const folder = fs.mkdtempSync(path.join(this.workFolder, 'kim-'));
    const texts = Object.entries(listTexts(submission));
    writeFilesInto(folder, texts.map(([file, text]) => [file, Buffer.from(text)] as const));
    if (place === 'home') return runAtHome(folder, submission);
    return this.grade(place, folder, submission);
  }

  private async grade(
    place: 'sandbox' | 'deno', folder: string, submission: Submission,
  ): Promise<Results> {
    const {lab} = findUnit(submission.unit);
    const names = listTests(submission).map(({name}) => name);
    const options = {
      labs: [lab], policy: POLICY, workFolder: this.workFolder, sandbox: {require: false},
      only: names.concat(submission.earlierTest ?? []),
    };
    const handedIn = {name: 'kim', path: folder};
    const {confirm} = confirming;
    // The recheck starts a process for each server. Servers that share nothing need only one.
    const isKitCode = submission.shows !== 'recheck';
    const recheck = sinon.stub(confirming, 'confirm')
      .callsFake((worlds, newHost) => confirm(worlds, newHost, {isKitCode}));
    const found = await this.sandboxes[place].use(sandbox => findIn(sandbox, handedIn, options))
      .finally(() => recheck.restore());
    expect(found.refused).to.equal(undefined);
    expect(found.sandbox.wall !== undefined, 'Deno is used').to.equal(place === 'deno');

    const ownRuns = found.labs[0]!.scenarios;
    const counted = gradeAlone(found, handedIn, options).labs[0]!.scenarios;
    return new Map(counted.filter(test => !test.isHidden).map(({name, verdict, cause, reason}) => {
      const own = ownRuns.find(test => test.name === name && !test.isHidden)!;
      const ownVerdict = own.stoodIn === undefined ? undefined : own.verdict;
      return [name, {verdict, reason, ownVerdict, failsRecheck: cause === 'unconfirmed'}];
    }));
  }

  private async runOnSite(submission: Submission): Promise<Results> {
    this.built ??= await buildWorker('1-7');
    this.browser ??= await launch();
    this.worker ??= await WorkerPage.open(this.browser, this.built);
    const {unit: lab, grep} = submission;
    const {tests, last} =
      await this.worker.ask({kind: 'test', lab, grep, isUnreported: true}, listTexts(submission));
    expect(last.kind, JSON.stringify(last)).to.equal('done');
    return new Map(tests.map(({name, verdict, claim, needsNode, isPostponed}) => [name, {
      verdict, reason: claim,
      hasLooped: LOOP_CLAIM.test(claim ?? ''),
      // The worker gives no reason for other tests that it leaves out.
      isAfterLoop: verdict === 'not run' && needsNode === undefined && isPostponed === undefined,
    }]));
  }
}

function runAtHome(folder: string, submission: Submission): Results {
  const {unit, grep} = submission;
  const {status, stdout, stderr} = spawnSync(process.execPath, [
    '--require', path.join(__dirname, 'fixtures/verdicts-only.js'),
    program, 'test', unit, '--subject', folder,
    '--reporter', path.join(__dirname, 'fixtures/home-reporter.js'),
    ...grep === undefined ? [] : ['--grep', grep],
  ], {encoding: 'utf8'});
  if (status === 2) {
    const refused = {verdict: 'not run', isRefused: true, reason: stderr.trim()} as const;
    return new Map(listTests(submission).map(({name}) => [name, refused]));
  }
  expect(status, stderr).to.be.oneOf([0, 1]);
  expect(stdout, stderr).to.match(/^\{/);
  return new Map(Object.entries(JSON.parse(stdout) as Record<string, Result>));
}
