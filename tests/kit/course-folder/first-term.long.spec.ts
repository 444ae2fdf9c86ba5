/**
 * Follows docs/first-term.md block by block, with three students and real grading of lab 1.
 *
 * Releases skip their proof, because ../handout/handout-command.long.spec.ts tests that.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {zipSync} from 'fflate';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {readKitFile} from '../../../harness/parts/kit-files';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {program} from '../cli/run-flotilla';

const PAGE = readKitFile('docs/first-term.md');

/** Zips a solution of lab 1. Zips store local times, which the grader reads as the course's. */
function solutionZip(localTime: string): Uint8Array {
  const files = ['log.ts', 'tests/log.test.ts']
    .map(file => [`skeleton/${file}`, Buffer.from(readKitFile(`reference/${file}`))] as const);
  return zipSync(Object.fromEntries(files), {mtime: new Date(localTime)});
}

/** Types the page's commands and settings, and notes all totals whenever they change. */
class Instructor {
  readonly totals: string[] = [];
  private folder: string;
  private lastOutput = '';

  constructor(private readonly home: string) {
    this.folder = path.join(home, 'clone');
    fs.mkdirSync(this.folder);
  }

  follow(language: string, block: string): void {
    if (language === 'csv') fs.writeFileSync(path.join(this.home, 'class.csv'), block);
    else if (language === 'json') this.addSettings(JSON.parse(block) as Record<string, object>);
    else if (language === 'text') expect(this.lastOutput).to.include(block);
    else for (const line of block.trim().split('\n')) this.type(line);
  }

  private addSettings(added: Readonly<Record<string, object>>): void {
    const file = path.join(this.folder, 'course.json');
    const settings = JSON.parse(fs.readFileSync(file, 'utf8')) as Record<string, object>;
    for (const [key, value] of Object.entries(added)) settings[key] = {...settings[key], ...value};
    fs.writeFileSync(file, JSON.stringify(settings));
  }

  private type(line: string): void {
    const [first, second = '', ...words] =
      [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
    if (first === 'cd') {
      this.folder = path.resolve(this.folder, second);
      return;
    }
    expect([first, second]).to.deep.equal(['npx', 'flotilla']);
    const extra = words[1] === 'release' ? ['--no-proof'] : [];
    const {status, stdout, stderr} = spawnSync(
      process.execPath, [program, ...words, ...extra], {cwd: this.folder, encoding: 'utf8'});
    expect(status, `${line}\n${stdout}${stderr}`).to.equal(0);
    this.lastOutput = stdout;
    this.noteTotals();
  }

  private noteTotals(): void {
    const file = path.join(this.folder, 'results/grades.csv');
    if (!fs.existsSync(file)) return;
    const rows = parse<Record<string, string>>(fs.readFileSync(file), {columns: true, bom: true});
    const totals = rows.map(row => `${row['student id']}=${row['total']}`).sort().join(' ');
    if (totals !== this.totals.at(-1)) this.totals.push(totals);
  }
}

describe('docs/first-term.md', () => {
  let home = '';
  before(() => {
    home = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-first-term-'));
  });
  after(() => removeFolder(home));

  it('has at most 900 words', () => {
    expect(PAGE.trim().split(/\s+/).length).to.be.at.most(900);
  });

  it('leads from a new course to the last grade', () => {
    fs.writeFileSync(path.join(home, 'lab1.zip'), zipSync({
      's1.zip': solutionZip('2026-10-15T12:00'), 's2.zip': solutionZip('2026-10-18T12:00'),
    }));
    fs.writeFileSync(path.join(home, 's3.zip'), solutionZip('2026-10-19T12:00'));
    const instructor = new Instructor(home);

    for (const [, language = '', block = ''] of PAGE.matchAll(/^```(\w*)\n([^]*?)^```/gm)) {
      instructor.follow(language, block);
    }

    expect(instructor.totals).to.deep.equal([
      's1=8 s2=6.4 s3=0', 's1=8 s2=8 s3=0', 's1=8 s2=10 s3=0', 's1=8 s2=8 s3=0', 's1=8 s2=8 s3=5.6',
    ]);
    const course = path.join(home, 'raft26');
    expect(fs.readFileSync(path.join(course, 'student-kit/HANDOUT.md'), 'utf8'))
      .to.match(/^\| \[2 · the network\].* 30 October 2026, 23:59/m);
    expect(fs.readdirSync(path.join(course, 'results/feedback'))).to.have.length(3);
  });
});
