/** An instructor who follows a released version of docs/first-term.md, block by block. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {stripVTControlCharacters} from 'node:util';
import {program} from '../../cli/run-flotilla';

/** With these options, Node.js takes its pipes for a terminal, so a grading asks about zeros. */
const AS_TERMINAL =
  ['--import', 'data:text/javascript,process.stdin.isTTY=process.stdout.isTTY=true'];

/** Names an upload at noon of this day as Blackboard does, because a late rule needs times. */
export function uploadName(student: string, day: string): string {
  return `Lab 1_${student}_attempt_${day}-12-00-00_hand-in.zip`;
}

/** Types the page's commands and settings, and notes all totals whenever they change. */
export class Instructor {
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
    const args = [...words[1] === 'grade' ? AS_TERMINAL : [], program, ...words, ...extra];
    const {status, stdout, stderr} =
      spawnSync(process.execPath, args, {cwd: this.folder, encoding: 'utf8', input: 'y\n'});
    expect(status, `${line}\n${stdout}${stderr}`).to.equal(0);
    this.lastOutput = stripVTControlCharacters(stdout).replaceAll('\r', '');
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
