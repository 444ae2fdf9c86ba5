/**
 * `flotilla coverage`: which lines of the subject a lab ran, by nyc.
 *
 * Promises: any folder may be the subject, wherever it lies; the pages are in `coverage/`.
 * Read next: test.ts.
 */
import {spawn} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {packageFolder, userFolder} from '../host/folders.js';
import {root} from '../host/register.js';
import {findNamed, usualLabs} from '../scenario/labs';
import type {NamedLab} from '../scenario/labs';
import {findSubject, subjectFiles} from '../scenario/subject';
import {setAside} from '../system/others-files';
import {refuseAbsentLabs} from './absent-labs';
import {leave, print} from './leave';

export async function coverageCommand(
  labsNamed: readonly string[], options: {readonly subject?: string},
): Promise<void> {
  const subject = findSubject(options.subject);
  refuseAbsentLabs(labsNamed);
  const named: readonly NamedLab[] = labsNamed.length === 0
    ? usualLabs().map(lab => ({lab})) : labsNamed.map(findNamed);
  const files = subjectFiles(subject,
    named.flatMap(({lab, part}) => part?.files ?? lab.files.map(({file}) => file)));
  const page = path.join(userFolder, 'coverage/index.html');
  // The pages of nyc name istanbul, the library that writes them.
  const isOthers = fs.existsSync(page) && !fs.readFileSync(page, 'utf8').includes('istanbul');
  if (isOthers) print(setAside(page));
  const words = [
    path.join(packageFolder('nyc'), 'bin/nyc.js'), '--extension', '.ts', '--all',
    '--reporter', 'text', '--reporter', 'html', ...files.flatMap(file => ['--include', file]),
    // What lies outside this folder nyc leaves out, and so it does with packages: an installed
    // kit's own reference is in one.
    '--cwd', subject.folder, '--exclude-node-modules', 'false',
    '--report-dir', path.join(userFolder, 'coverage'),
    '--temp-dir', path.join(userFolder, '.nyc_output'),
    '--no-cache',
    process.execPath, path.join(root, 'harness/cli/flotilla.js'), 'test', ...labsNamed,
    ...options.subject === undefined ? [] : ['--subject', options.subject],
  ];
  const code = await new Promise<number>(resolve => {
    // The output passes through here, so that progress is also shown while nyc works.
    const env = process.stdout.isTTY ? {FORCE_COLOR: '1', ...process.env} : process.env;
    const nyc = spawn(process.execPath, words, {env});
    nyc.stdout.pipe(process.stdout);
    nyc.stderr.pipe(process.stderr);
    nyc.on('close', (exit, signal) => resolve(exit ?? 128 + os.constants.signals[signal!]));
  });
  if (fs.existsSync(page)) {
    print(`Line by line: ${path.relative(process.cwd(), page)}`);
  }
  await leave(code);
}
