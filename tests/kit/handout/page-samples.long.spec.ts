/**
 * Output of commands that students' pages show is what they print.
 *
 * `npm run refresh samples` writes the samples into the pages.
 * Read next: page-samples.ts, the table of them.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {withLinesIn} from '../../../harness/handout/full-comments';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {writeTestCommand} from '../../../harness/system/test-command';
import {flotilla} from '../cli/run-flotilla';
import {layOver} from '../mutants/lay-over';
import {commandSamples} from './page-samples';
import type {CommandSample} from './page-samples';
import {excerpt, expectShown, mutantNamed, readKit} from './sample-block';

/** The planted mistake is in the reference, and no page may quote that. */
const QUOTED_CODE = /^[ >]+\d* \|( |$)/;
const STEP_COMMAND = /npx flotilla test (\S+) --step (\d+) --subject .*/;

describe('what a command prints, as a page shows it', () => {
  for (const sample of commandSamples) {
    it(`${sample.page}: flotilla ${sample.words.join(' ')}`, () => {
      const parent = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-samples-'));
      try {
        const folder = path.join(parent, 'skeleton');
        writeSubject(folder, sample);
        const {out, err} = flotilla([...sample.words, '--subject', folder]);
        expect(err).to.equal('');
        const withoutCode = withoutSubject(out).split('\n').filter(line => !QUOTED_CODE.test(line));
        const lines = excerpt(withoutCode, sample.shown).join('\n');
        const inPlace = withLinesIn(lines, file => readKit('skeleton', file));
        expectShown(sample.page, sample.behind, inPlace.split('\n'));
      } finally {
        removeFolder(parent);
      }
    });
  }
});

/** A student's copy tests its own skeleton, so a step's command names no folder there. */
function withoutSubject(report: string): string {
  return report.replace(STEP_COMMAND, (_, word: string, step: string) =>
    writeTestCommand({words: [word], step: Number(step)}));
}

/** The reference, as a student has it who has made a mistake. */
function writeSubject(folder: string, {mutant: id, page}: CommandSample): void {
  fs.cpSync(path.join(root, 'reference'), folder, {recursive: true});
  const mutant = mutantNamed(id, page);
  fs.copyFileSync(layOver(mutant).overlay![mutant.file]!, path.join(folder, mutant.file));
}
