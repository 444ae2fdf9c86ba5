/**
 * Code that runs at home reaches the grader, on every platform, or home has warned.
 *
 * Each drawn skeleton is sent as the zip of `hand-in` and as single files. The grader must get the
 * same texts under the same names. Tests of lab 1 then run on both sides, with the same verdicts.
 * FULL_SIZE=1 draws more.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {inMacrotask} from '../../../../harness/host/macrotask';
import {compileAhead} from '../../../../harness/host/register.js';
import {submissionsIn} from '../../../../harness/grade/intake/class-folder';
import {take} from '../../../../harness/grade/intake/submission';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {checksumOf, submissionDigest} from '../../../../harness/runner/submission/checksum';
import {packHandIn} from '../../../../harness/runner/submission/hand-in-zip';
import {submissionWarnings} from '../../../../harness/runner/submission/home-files';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {bySize} from '../../full-size';
import {zipOf} from '../../grade/intake/archives';
import {drawnSkeleton, writeFiles} from './drawn-skeleton';
import type {DrawnSkeleton} from './drawn-skeleton';
import {makeScratchFolder} from './scratch-folder';

type Uploads = readonly (readonly [string, Buffer])[];

const PATTERN = '{email}_{version}_{file}';
const UUID = '3f2b8c1e-5a4d-4e7b-9c10-7d6e5f4a3b21';
const DRAWS = bySize({usual: 24, full: 200});

/** Canvas puts its mark before all endings. */
const canvas = (mark: string) => (file: string, n: number): string =>
  `quillnora_4101_${9000 + n}_${file.replace(/(?<=.)\./, `${mark}.`).replaceAll(' ', '+')}`;

/** Each names the n-th upload of a student as its download does. */
const PLATFORMS: Readonly<Record<string, (file: string, n: number) => string>> = {
  'Canvas': canvas(''), 'Canvas, again': canvas('-3'), 'Canvas, ninth time': canvas(`-${UUID}`),
  'Moodle': file => `Nora Quill_501_assignsubmission_file/${file.replace(/[&']/g, '')}`,
  'Moodle, flat': file => `Nora Quill_501_assignsubmission_file_${file}`,
  'Blackboard': file => `Lab 1_nora_attempt_2026-11-02-20-11-00_${encodeURIComponent(file)}`,
  'Brightspace': file => `5101-770 - Nora Quill - Nov 2, 2026 811 PM/${file}`,
  'Brightspace, an attempt per file': (file, n) =>
    `5101-770 - Nora Quill - Nov 2, 2026 8${10 + n} PM/${file}`,
  'a pattern, a version per file': (file, n) => `nora@school.example_${n + 7}_${file}`,
  'Gradescope': file => `submission_71/${file}`,
};

describe('a drawn submission', () => {
  let top = '';
  const host = new InProcessHost();
  before(() => { top = makeScratchFolder('flotilla-whole-'); });
  after(async () => {
    await host.close();
    removeFolder(top);
  });

  function folderWith(files: Iterable<readonly [string, Buffer]>): string {
    const folder = fs.mkdtempSync(path.join(top, 'files-'));
    writeFiles(folder, files);
    return folder;
  }

  function graded(download: Uploads): ReturnType<typeof take> {
    const [submission, ...others] = submissionsIn(folderWith(download), PATTERN);
    expect(others).to.deep.equal([]);
    return take(submission!);
  }

  /** Runs the log's first three tests. The student's own tests cost more, so they run rarely. */
  async function verdictsIn(folder: string, draw: number): Promise<readonly string[]> {
    const all = registry.scenariosOf(findLab('log'));
    const ownTests = all.find(({options}) => options.module === undefined)!;
    const chosen = [...all.slice(0, 3), ...draw % 12 === 0 ? [ownTests] : []];
    const verdicts: string[] = [];
    for (const definition of chosen) {
      await new Promise<void>(inMacrotask);
      const subject = {name: 'skeleton', folder};
      verdicts.push((await resultOf(definition, {subject, host, explain: false})).verdict);
    }
    return verdicts;
  }

  function looseWays({saved}: DrawnSkeleton): readonly (readonly [string, Uploads])[] {
    const single = [...saved].map(([name, bytes]) => [path.posix.basename(name), bytes] as const);
    const inFolder = Object.fromEntries([...saved].map(([name, bytes]) => [`raft/${name}`, bytes]));
    return [
      ...Object.entries(PLATFORMS).map(([platform, nameOf]) =>
        [platform, single.map(([file, bytes], n) => [nameOf(file, n), bytes] as const)] as const),
      ['a zip of the student\'s own', [['nora.zip', zipOf(inFolder)]]],
    ];
  }

  /** The zip's name is the same in every draw, so the platforms take turns. */
  async function expectChecksumEverywhere(folder: string, draw: number): Promise<void> {
    const {zip, checksum} = packHandIn({name: 'skeleton', folder});
    const unpacked = Object.entries(unzipSync(zip))
      .map(([name, bytes]) => [`submission_71/${name}`, Buffer.from(bytes)] as const);
    const downloads = Object.values(PLATFORMS).map(nameOf =>
      [[nameOf('hand-in.zip', 0), zip]] as const);
    const chosen = bySize({usual: [downloads[draw % downloads.length]!], full: downloads});
    for (const download of [unpacked, ...chosen]) {
      expect(checksumOf((await graded(download)).digest), download[0]![0]).to.equal(checksum);
    }
  }

  /** Returns a folder for each different set of texts that the grader gets. */
  async function arrivalsOf(skeleton: DrawnSkeleton, home: string): Promise<readonly string[]> {
    const arrived = new Map([['hand-in', packHandIn({name: 'skeleton', folder: home}).texts]]);
    for (const [way, download] of looseWays(skeleton)) {
      arrived.set(way, (await graded(download)).texts);
    }
    for (const [way, texts] of arrived) {
      for (const [name, text] of skeleton.needed) {
        expect(texts.get(name)?.toString().replace(/^\uFEFF/, '') === text,
          `${way}: ${name} among ${[...texts.keys()].join(', ')}`).to.equal(true);
      }
    }
    const byDigest = new Map([...arrived.values()].map(texts => [submissionDigest(texts), texts]));
    return [...byDigest.values()].map(folderWith);
  }

  it('has the same results in the grader as at home, or home has warned', async () => {
    const trials: {home: string; arrivals: readonly string[]; isWrong: boolean}[] = [];
    await fc.assert(fc.property(drawnSkeleton, async skeleton => {
      const home = folderWith(skeleton.saved);
      await expectChecksumEverywhere(home, trials.length);
      if (submissionWarnings({name: 'skeleton', folder: home}).length > 0) return;
      trials.push({home, arrivals: await arrivalsOf(skeleton, home), isWrong: skeleton.isWrong});
    }), {seed: 37, numRuns: DRAWS, endOnFailure: true});
    expect(trials.length).to.be.within(DRAWS * 3 / 4, DRAWS - 1);
    // One call of the compiler for all draws is what makes so many affordable.
    compileAhead(trials.flatMap(({arrivals}) => arrivals).flatMap(folder =>
      fs.readdirSync(folder, {recursive: true, encoding: 'utf8'})
        .map(name => path.join(folder, name))));
    for (const [draw, {home, arrivals, isWrong}] of trials.entries()) {
      const [verdicts, files] = [await verdictsIn(home, draw), fs.readdirSync(home).join()];
      expect(new Set(verdicts), files).to.have.keys(isWrong ? ['passed', 'failed'] : ['passed']);
      for (const folder of arrivals) {
        expect(await verdictsIn(folder, draw), files).to.deep.equal(verdicts);
      }
    }
  });
});
