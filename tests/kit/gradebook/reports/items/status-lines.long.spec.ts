/** `course status`, `course status KIND` and `course status CODE`, as a terminal shows them. */
import {expect} from 'chai';
import {Command} from 'commander';
import fs from 'node:fs';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {
  addCourseFolderCommands,
} from '../../../../../harness/gradebook/commands/course/course-folder-commands';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {statusLines} from '../../../../../harness/gradebook/commands/course/course-status';
import {summarizeItems} from '../../../../../harness/gradebook/reports/items/item-lines';
import {ITEM_KINDS} from '../../../../../harness/gradebook/reports/items/kinds';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {flotilla} from '../../../cli/run-flotilla';
import {listCodes, listKinds} from '../../trials/status-codes';
import {printedBy, TrialCourse} from '../../trials/trial-course';

const EVERYBODY = ['s100', 's101', 's102', 's103', 's104'];

/** The names of these tests have no other wide characters. */
const measure = (line: string): number => line.replace(/[\p{Script=Han}🙂]/gu, '..').length;

describe('course status', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse({gradebook: {}});
  });
  afterEach(() => trial.remove());

  const status = (word?: string): string => statusLines(trial.open(), word).join('\n');

  function grade(lab: number, students: readonly string[]): Promise<string> {
    for (const id of students) trial.handIn(`lab${lab}/${id}`, 8, {version: `${lab} ${id}`});
    return trial.grade(lab, `lab${lab}`, {at: '2020-11-10 11:00'});
  }

  it('says that a calm lab is ready', async () => {
    await grade(1, EVERYBODY);
    expect(status()).to.match(/\n\nLab 1: ready to upload\nNothing needs a look\.$/);
  });

  it('gives an item one line, its people and one command, under its own lab', async () => {
    await grade(1, EVERYBODY);
    await grade(2, EVERYBODY.slice(2));
    expect(status()).to.match(new RegExp([
      'Lab 1: ready.*', 'Lab 2: not ready to upload',
      '  \\[no-zero\\] no submission, and no 0 yet +course status \\w{6}',
      '      Ada Lovelace \\(s100\\), Ben Moog \\(s101\\)\n\n',
    ].join('\n'))).and.not.include('course confirm');
  });

  it('calls no lab ready while its reports lack an edit', async () => {
    await grade(1, EVERYBODY);
    trial.edit({students: {s100: {excused: [1]}}});
    expect(status()).to.include('Lab 1: not ready to upload (see the whole course)');
    await printedBy(() => reportCourse(trial.open()));
    expect(status()).to.not.include('the whole course');
  });

  it('warns if a lab is ready, but its file has a column that is not', async () => {
    trial.edit({columns: {midterm: {points: 5}}, gradebook: {columns: {total: 'Raft'}}});
    await grade(1, EVERYBODY);
    await printedBy(() =>
      adjustPoints(trial.open(), {student: 's100', part: 'midterm', points: '4'}));
    expect(status()).to.include('Lab 1: ready, but the file for upload')
      .and.match(/Columns without a lab: not ready to upload\n {2}\[unmarked\]/);
  });

  it('counts the students whom course upload would leave out', async () => {
    await grade(1, EVERYBODY.slice(1));
    const moodle = {course: 'https://moodle.example/course/view.php?id=2'};
    trial.edit({platform: 'moodle', moodle});
    await printedBy(() => reportCourse(trial.open()));
    expect(status()).to.include('Lab 1: ready to upload, except for 1 student\n');
  });

  it('offers the code for a kind and for itself, after the other choices', async () => {
    const printed = await grade(1, EVERYBODY.slice(1));
    const [code = ''] = listCodes(status('no-zero'));
    expect(printed, 'a script reads the code here').to.include(code);
    expect(status()).to.include(`course status ${code}`);
    expect(status(code)).to.equal(status('[No-Zero]'))
      .and.match(/Ada Lovelace \(s100\).*course excuse NAME 1.*get 0, run:\n +course confirm/s);
    await printedBy(() => confirmItems(trial.open(), [code]));
    expect(status('no-zero')).to.include('No item of the kind no-zero is open')
      .and.not.include('course confirm');
    expect(() => status(code)).to.throw(`no open item has the code "${code}"`);
  });

  it('puts an unknown sender before the zeros that may be hers, and warns there', async () => {
    await grade(1, [...EVERYBODY.slice(1), 'homework']);
    expect(listKinds(status()).slice(0, 2)).to.deep.equal(['unknown-sender', 'no-zero']);
    expect(status('no-zero')).to.include('course status unknown-sender');
  });

  it('shows only one student for her own code', async () => {
    for (const id of ['s100', 's101']) trial.write(`lab1/${id}/report.pdf`, '%PDF-1.4');
    await grade(1, EVERYBODY.slice(2));
    const codes = listCodes(status('not-judged'));
    expect(codes).to.have.length(2);
    expect(status(codes[1])).to.include('Ben Moog (s101)').and.not.include('Ada');
    expect(listCodes(status(codes[1]))).to.deep.equal([codes[1]]);
  });

  it('refuses an unknown word in one line that names the open kinds', async () => {
    await grade(1, EVERYBODY.slice(1));
    const {code, out, err} = flotilla(['course', 'status', 'constructor'], {}, trial.folder);
    expect({code, out}).to.deep.equal({code: 2, out: ''});
    expect(err).to.match(/^.*"constructor" is neither a kind.*open kinds are: no-zero\b.*\n$/);
  });

  it('keeps a pseudonym, and the name of a sender whom nobody knows', async () => {
    trial.handIn('lab1/Participant_602_assignsubmission_file', 8);
    await trial.grade(1, 'lab1');
    await grade(2, ['s100', 'homework']);
    expect(status()).to.include('Participant 602').and.include('homework')
      .and.not.include('assignsubmission');
  });

  it('has no line over 100 columns, whatever the names are', async () => {
    const names = ['漢'.repeat(70), 'Wolfeschlegelstein'.repeat(9), '🙂 \u001b[2J'.repeat(30)];
    const rows = Array.from({length: 30}, (_, n) => `t${n},${names[n] ?? `王小明 ${n}`}`);
    trial.write('course/students.csv', ['id,name', ...rows, 's100,Ada', ''].join('\n'));
    trial.edit({name: 'Raft '.repeat(40), columns: {x: {points: 1, title: '漢'.repeat(60)}}});
    await grade(1, ['s100', 'x'.repeat(150)]);
    await printedBy(() => adjustPoints(trial.open(), {student: 's100', part: 'x', points: '1'}));
    expect(listKinds(status())).to.include.members(['no-zero', 'unmarked', 'unknown-sender']);
    const lines = [undefined, ...listKinds(status())].flatMap(word => status(word).split('\n'));
    expect(lines.filter(line => measure(line) > 100 || line.includes('\u001b'))).to.deep.equal([]);
    expect(status()).to.include('and 29 more');
    expect(status('no-zero').replace(/\s/g, '')).to.include(names[0]).and.include('(t29)');
  });

  it('keeps two columns apart whose titles differ only where they are cut', () => {
    const items = [1, 2].map(part => ({
      kind: 'unmarked', labs: [], about: [], text: '', topic: `${'Oral exam '.repeat(9)}${part}`,
    } as const));
    expect(summarizeItems(items, () => '')).to.have.length(2);
  });

  it('advises no regrade of files that the course lacks', async () => {
    await grade(1, EVERYBODY);
    trial.edit({seeds: 7});
    expect(status()).to.match(/\[outdated\].* course regrade 1\n/);
    removeFolder(trial.at('course/hand-ins'));
    expect(status()).to.match(/\[outdated\].* course status outdated\n/);
  });

  it('names edited files once the regrade has done the rest of their lab', async () => {
    await grade(1, EVERYBODY);
    trial.edit({seeds: 7});
    const dans = fs.readdirSync(trial.at('course/hand-ins')).filter(name => !name.startsWith('.'))
      .find(name => trial.read(`hand-ins/${name}/log.ts`).includes('s103'));
    trial.write(`course/hand-ins/${dans}/log.ts`, '// edited\n');
    // Ada's intact files decide the advice, so Dan's are not read.
    expect(status().match(/\[outdated\].*/g)).to.have.length(1);
    expect(status()).to.match(/\[outdated\].* course regrade 1\n/);
    await trial.regrade();
    expect(status()).to.match(/\[outdated\].* course status outdated\n +Dan Roe \(s103\)\n/);
  });

  it('gives each advised command its arguments, and undo the number of the change', () => {
    const program = new Command();
    addCourseFolderCommands(program);
    const {commands} = program.commands[0]!;
    const choices = Object.values(ITEM_KINDS).flatMap(row => row.choices).join('. ');
    const lacking = [...choices.matchAll(/: course ([a-z]+)([^.]*)/g)].filter(([, name, rest]) => {
      const needed = commands.find(command => command.name() === name)!.registeredArguments
        .filter(({required}) => required || name === 'undo');
      return rest!.split(' ').length - 1 < needed.length;
    });
    expect(lacking.map(([whole]) => whole)).to.deep.equal([]);
  });

  it('has room for the headline and the command of every kind', () => {
    for (const [kind, {headline, next}] of Object.entries(ITEM_KINDS)) {
      const line = `  [${kind}] ${headline}  ${next.replace('{kind}', kind)}`;
      expect(line).to.have.length.at.most(100);
    }
  });
});
