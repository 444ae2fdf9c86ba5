/**
 * Follows each platform's page block by block, and compares the output that it quotes.
 *
 * One test of lab 1 has all its points, to keep the gradings short. first-term.long.spec.ts runs a
 * release, and ../../moodle/ tests the direct connection, so this file leaves both out.
 * Read next: platform-page-files.ts.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {stripVTControlCharacters} from 'node:util';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {program} from '../../../cli/run-flotilla';
import {splitWords} from '../../../compatibility/manual/command-lines';
import {isBlock, snippetsOn} from '../../../compatibility/manual/snippets';
import type {Snippet} from '../../../compatibility/manual/snippets';
import {casesToTest} from '../../../full-size';
import {shortGrading} from '../../grading/short-grading';
import {writeFiles} from '../../../runner/submission/drawn-skeleton';
import {FILES_BY_PAGE} from './platform-page-files';

const AS_TERMINAL =
  ['--import', 'data:text/javascript,process.stdin.isTTY=process.stdout.isTTY=true'];
const DIRECT_CONNECTION = /^## The direct connection\n[^]*?(?=^## )/m;
const CSV_TITLES = /^\w+(,\w+)+\n/;

const squeeze = (text: string): string => text.replace(/\s+/g, ' ').trim();

function listSteps(file: string): readonly Snippet[] {
  const [recipe = ''] = readKitFile(file).replace(DIRECT_CONNECTION, '')
    .split(/^## (?:Exceptions|Lateness)/m);
  return snippetsOn({release: 'today', file, text: recipe}).filter(isBlock);
}

/** Returns what the command prints at a terminal, where staff answer a question with yes. */
function runCommand(line: string, cwd: string): string {
  const words = splitWords(line).slice(2);
  const args = [...words[1] === 'grade' ? AS_TERMINAL : [], program, ...words];
  const env = {...process.env, ...shortGrading('append')};
  const {status, stdout, stderr} =
    spawnSync(process.execPath, args, {cwd, env, encoding: 'utf8', input: 'y\n'});
  expect(status, `${line}\n${stdout}${stderr}`).to.equal(0);
  return stripVTControlCharacters(stdout);
}

function addSettings(course: string, added: string): void {
  const file = path.join(course, 'course.json');
  const settings = {...JSON.parse(fs.readFileSync(file, 'utf8')), ...JSON.parse(added)};
  fs.writeFileSync(file, JSON.stringify({...settings, scenarioPoints: {'1-append': 8}}));
}

/** Returns how many blocks of output it has compared. */
function follow(steps: readonly Snippet[], home: string): number {
  const course = path.join(home, 'raft26');
  let cwd = path.join(home, 'clone');
  let output = '';
  let quotes = 0;
  fs.mkdirSync(cwd);
  for (const {language, text, namedBefore} of steps) {
    if (language === 'json') {
      addSettings(course, text);
    } else if (CSV_TITLES.test(text)) {
      const name = namedBefore.findLast(word => word.endsWith('.csv'))!;
      fs.writeFileSync(path.join(cwd === course ? course : home, name), text);
    } else if (language === 'text') {
      for (const piece of text.split('…')) expect(squeeze(output)).to.include(squeeze(piece));
      quotes += 1;
    } else {
      for (const line of text.split('\n').filter(one => !/^git |course release/.test(one))) {
        if (line.startsWith('cd ')) cwd = path.resolve(cwd, line.slice('cd '.length));
        else output = runCommand(line, cwd);
      }
    }
  }
  return quotes;
}

describe('the page of a platform', () => {
  let home = '';
  beforeEach(() => {
    home = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-platform-page-'));
  });
  afterEach(() => removeFolder(home));

  const usual = ['docs/canvas.md', 'docs/moodle.md'];
  for (const page of casesToTest({usual, full: Object.keys(FILES_BY_PAGE)})) {
    it(`leads from the class list to the grades, as ${page} quotes them`, () => {
      const files = Object.entries(FILES_BY_PAGE[page]!);
      writeFiles(home, files.map(([name, data]) => [name, Buffer.from(data)]));
      expect(follow(listSteps(page), home)).to.be.above(1);
    });
  }
});
