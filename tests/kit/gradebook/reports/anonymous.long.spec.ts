/** The staff's pages and sheets while a platform hides the students' names. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {servedPages} from '../../../../harness/gradebook/commands/open/served-pages';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {gradeClass} from '../../../../harness/gradebook/grading/grade-class';
import type {SubmissionFound} from '../../../../harness/grade/model/found';
import {findMistakes} from '../../../../harness/gradebook/points/own-mistakes';
import {anonymizeGrade} from '../../../../harness/gradebook/reports/anonymous-grade';
import {Findings} from '../../../../harness/gradebook/reports/findings';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import {bySize} from '../../full-size';
import {textOf} from './html/made-pages';
import {foundLab, foundScenario, madeGrade, madeLab, madeScenario} from '../grading/made-grades';
import {writeWorksheet} from '../trials/moodle-worksheet';
import {fullStatus} from '../trials/status-text';
import {fakePool, handedInOn, NAMES, printedBy, TrialCourse} from '../trials/trial-course';
import {COMMENT, expectSaved, TrialPage} from '../trials/trial-page';
import {refusalOf, TrialSheet} from '../trials/trial-sheet';

const NAME = 'Okafor';
const OWN_FILE = `skeleton/${NAME}.ts`;
const moodleName = (number: number): string => `Participant_${number}_assignsubmission_file`;

function listPages(trial: TrialCourse, folder: string): readonly string[] {
  const place = path.join(trial.folder, 'results', folder);
  return fs.readdirSync(place, {recursive: true, encoding: 'utf8'})
    .filter(name => name.endsWith('.html'))
    .map(name => `${folder}/${name.replaceAll(path.sep, '/')}`);
}

/** Reads all that a marker is shown: the reports, a marking sheet, and what `course open` sends. */
async function readStaffTexts(trial: TrialCourse): Promise<ReadonlyMap<string, string>> {
  const tables = fs.readdirSync(path.join(trial.folder, 'results'))
    .filter(name => name.endsWith('.csv'));
  const pages = listPages(trial, 'report');
  const course = trial.open();
  const serve = servedPages({course, grades: currentGrades(course)}, 1);
  const page = new TrialPage(trial);
  const lab = page.describe();
  const marks = lab.students.map(({label}) => [page.open(label), page.compareCode(label)]);
  return new Map([
    ...[...pages, ...tables].map(name => [name, trial.read(`results/${name}`)] as const),
    ...[...pages, ...listPages(trial, 'feedback')]
      .map(name => [`served ${name}`, serve(name)!] as const),
    ['the marking page', JSON.stringify([lab, marks])],
    ['the marking sheet', (await TrialSheet.write(trial)).text()],
  ]);
}

async function expectNoName(trial: TrialCourse): Promise<void> {
  const naming = new RegExp(`.{0,60}${NAME}.{0,30}`, 'i');
  const leaks = [...await readStaffTexts(trial)]
    .filter(([name, text]) => `${name} ${text}`.toLowerCase().includes(NAME.toLowerCase()))
    .map(([name, text]) => `${name}: ${naming.exec(text)?.[0]}`);
  expect(leaks).to.deep.equal([]);
}

describe('an anonymous class', () => {
  let trial: TrialCourse;
  const readPage = (name: string): string => textOf(trial.read(`results/${name}.html`));
  const status = (): string => fullStatus(trial.open());

  function startCourse(settings: object = {}): void {
    trial = new TrialCourse(settings);
    trial.reports = ['html', 'csv'];
  }

  describe('whose code names its authors', () => {
    const log = readKitFile('reference/log.ts');
    const APPEND = 'this.entries.push(frozenCopy(entry));';

    before(async () => {
      startCourse({seeds: 1, hiddenSeeds: {count: 0}});
      const typeError = `// By ${NAME}\nexport const BY: '${NAME}' = 'Ines';\n`;
      const codes = [
        log.replace(APPEND, `console.log('${NAME} was here');`) + typeError,
        `import './${NAME}';\n${log}`,
        log.replace(APPEND, `throw Object.assign(new Error('${NAME}'), {name: '${NAME}'});`),
        log.replace(APPEND, `this.entries.push({...entry, command: '${NAME}'});`),
      ];
      const count = bySize({usual: 2, full: codes.length});
      for (const [n, code] of codes.slice(0, count).entries()) {
        trial.write(`in/${moodleName(501 + n)}/log.ts`, code);
      }
      trial.write(`in/${moodleName(502)}/${NAME}.ts`, `const ${NAME} = ;`);
      const request =
        {labs: '1', download: trial.at('in'), anyway: true, fileTimes: true, jobs: '1'};
      await printedBy(() => gradeCourse(trial.open(), request,
        ({submissions, run}) => gradeClass(submissions, run)));
    });
    after(() => trial.remove());

    it('has the name on no page or sheet of the staff', () => expectNoName(trial));

    it('still shows where a type error is, and which rules and tests fail', () => {
      expect(readPage(`report/submissions/${moodleName(501)}`))
        .to.match(/1 type error skeleton\/log\.ts:\d+ TS2322/);
      const {labs} = currentGrades(trial.open()).grades.find(own => /501/.test(own.submission))!;
      const [mistake] = findMistakes(labs[0]!);
      expect(readPage(`report/submissions/${moodleName(501)}`))
        .to.include(mistake!.title).and.include(mistake!.failures[0]!.title);
    });

    it('keeps the id of each mistake, so that an answer reaches its students', () => {
      const labs = currentGrades(trial.open()).grades.map(grade => [grade, anonymizeGrade(grade)]
        .map(own => own.labs.flatMap(findMistakes).map(({id}) => id).sort()));
      for (const [whole, reduced] of labs) expect(reduced).to.deep.equal(whole);
      expectSaved(new TrialPage(trial).set('mistake', COMMENT, 'Read §5.3 again.'));
    });

    it('shows only runs of mutants in class', () => {
      const runs = listPages(trial, 'report').filter(name => name.endsWith('.run.html'));
      expect(runs).not.to.have.length(0);
      for (const name of runs) expect(trial.read(`results/${name}`)).to.include('from a mutant');
    });

    it('gives each student all of her own feedback', () => {
      expect(readPage(`feedback/${moodleName(501)}`)).to.include(`Type '"Ines"' is not assignable`)
        .and.include(`${NAME} was here`).and.include('export class RaftLog');
    });
  });

  describe('with a name in every stored text', () => {
    function nameEverything(checksum: string): Partial<SubmissionFound> {
      const place = {name: NAME, file: OWN_FILE, line: 1};
      const card = {
        why: {source: NAME, text: NAME}, cause: NAME, hint: NAME, snippet: NAME,
        facts: [{who: NAME, what: NAME}], places: [place],
      };
      const told = {
        weight: 1, verdict: 'failed', cause: 'rule', reason: NAME, form: NAME, text: NAME, card,
        token: NAME, picture: `<svg><text>${NAME}</text></svg>`, recording: NAME,
      } as const;
      const scenarios = [
        {rule: 'consistency-check', broke: [NAME]},
        {rule: 'only-a-conflict-cuts', card: {...card, brokenFile: place}},
        {cause: 'fault', reason: `S1 cannot load ${OWN_FILE}:3: ${NAME} expected`},
        {cause: 'grader'}, {cause: 'unconfirmed'}, {verdict: 'not written'}, {},
      ] as const;
      return {
        files: ['log.ts', `${NAME}.ts`], passedOver: [NAME], renamedFiles: [NAME],
        unclearFiles: [NAME], fileOrigins: [NAME], typeErrorQuote: NAME,
        typeErrors: [`${OWN_FILE}:3 TS2304: Cannot find name '${NAME}'.`, NAME],
        labs: [foundLab(1, 0, {
          checksum, slips: [NAME], pastedCode: [{file: `${NAME}.ts`, firstLine: 1, lastLine: 9}],
          fixFirst: {place: `${NAME} (${OWN_FILE}:1)`, quote: NAME, scenarios: ['test-0']},
          scenarios: scenarios.map((own, n) => foundScenario({...told, name: `test-${n}`, ...own})),
        })],
      };
    }

    before(async () => {
      startCourse();
      trial.write('in/LATE_anon_k1_7001_log.ts', `// ${NAME}`);
      trial.write('in/LATE_anon_k2_7002_log.ts', `// ${NAME} again`);
      trial.write(`in/anon_k3_7003_${NAME}.rar`, NAME);
      const pool = fakePool({}, taken => nameEverything(checksumOf(taken.digest)));
      const grader = {sandbox: {tier: 1, name: 'fake', isSecure: true}, pool} as const;
      const request = {labs: '1', download: trial.at('in'), anyway: true};
      await printedBy(() => gradeCourse(trial.open(), request,
        ({submissions, run}) => gradeClass(submissions, {...run, grader})));
      for (const upload of ['k4_7004_', 'k4_7005_more-', 'k5_7006_', 'k5_7007_more-']) {
        trial.write(`next/anon_${upload}${NAME}.zip`, NAME);
      }
      trial.write('next/anon_k6_7008_log.ts', '// 8');
      await trial.grade(2, 'next');
      // The warning about a file that was added later quotes its name.
      trial.write(`next/anon_k6_7009_log ${NAME}.txt`, readKitFile('reference/log.ts'));
      await trial.grade(2, 'next');
      const [one, other] = currentGrades(trial.open()).grades.flatMap(({labs}) => labs)
        .filter(({lab}) => lab === 1)
        .map(({checksum}) => ({checksum: checksum!, share: 1}));
      const excerpt = {file: `${NAME}.ts`, from: 1, to: 1, code: NAME};
      new Findings(trial.open().resultsFolder).add({
        kind: 'pair', labs: [1], rank: 1, one: one!, other: other!, shared: 9, files: [NAME, NAME],
        regions: [{tokens: 9, one: excerpt, other: excerpt}],
      });
      await new TrialPage(trial).writeReports();
    });
    after(() => trial.remove());

    it('has the name on no page or sheet of the staff', () => expectNoName(trial));

    it('still lists all that needs a look', () => {
      const page = readPage('report/lab-1');
      const headlines = [
        'Not judged: refused', 'does not load (2)', 'unclear which file counts (2)',
        'met an error of the grader', 'failed the recheck (2)', 'pasted from the kit (2)',
        'Unusually similar code',
      ];
      for (const headline of headlines) expect(page).to.include(headline);
      expect(readPage('report/lab-2')).to.include('Not judged: refused (2)')
        .and.include('A part of the download may be misread');
      expect(status()).to.match(new RegExp(`\\[download].*${NAME}`));
    });

    it('shows the items of a list, because the kit wrote them', () => {
      expect(readPage('report/lab-1')).to.match(/Canvas marks these late[^.]*\. anon_k1 anon_k2/);
    });

    it('keeps what the kit says of earlier labs and of wrong uploads', () => {
      const brokenEarlier =
        [{name: '1', isUnwritten: true, changesVerdict: true, visibility: 'visible'}] as const;
      const attempts = [{isCounted: true, standing: 'only', isOfOtherLabs: true}] as const;
      const accounts = [{lab: 3, visibilities: [], attempts, hasPassedOver: true}] as const;
      const labs = [{...madeLab(3), brokenEarlier}];
      const reduced = anonymizeGrade(madeGrade('anon_k1', {labs, accounts}));
      expect(reduced.labs[0]!.brokenEarlier).to.deep.equal(brokenEarlier);
      expect(reduced.accounts).to.deep.equal(accounts);
      expect(String(reduced.fileOrigins)).to.include('no file of lab 3 was passed over');
    });

    it('hides a field that was added later', () => {
      const later = {later: NAME};
      const lab = {...madeLab(1), ...later, scenarios: [{...madeScenario(), ...later}]};
      const attempt = {isCounted: true, standing: 'only', ...later} as const;
      const accounts = [{lab: 1, visibilities: [], attempts: [attempt], ...later}];
      const grade = madeGrade('anon_k1', {labs: [lab], accounts, ...later});
      expect(JSON.stringify(anonymizeGrade(grade))).not.to.include(NAME);
    });
  });

  describe('counts each student once', () => {
    const REAL_NAME = new RegExp(NAMES.join('|'));

    async function gradeAnonymously(lab: number, platform = 'canvas'): Promise<string> {
      for (const n of [1, 2, 3]) {
        const name = platform === 'canvas' ? `anon_k${lab}${n}_700${n}_` : `${moodleName(n)}/`;
        trial.write(`in${lab}/${name}log.ts`, `// 10 ${lab} ${n}`);
      }
      const row = {status: 'Submitted for grading', submittedAt: new Date(handedInOn(0))};
      const rows = [1, 2, 3].map(participant => ({participant, ...row}));
      const moodle = trial.write('worksheet.csv', writeWorksheet(rows, 'Europe/Berlin'));
      return trial.grade(lab, `in${lab}`, platform === 'moodle' ? {moodle} : {});
    }

    afterEach(() => trial.remove());

    for (const platform of ['canvas', 'moodle']) {
      it(`on ${platform}, and is not told to give a roster`, async () => {
        startCourse(platform === 'moodle' ? {platform, gradebook: undefined} : {});
        const printed = await gradeAnonymously(1, platform);
        const page = readPage('report/lab-1');
        expect(page).to.include('3 of 3 students passed').and.not.match(REAL_NAME);
        expect(readPage('report/all')).to.include('3 of 3 students').and.not.match(REAL_NAME);
        expect(page + printed).not.to.include('handed in nothing');
        expect((page + printed + status()).match(/.{0,200}--roster/g)).to.deep.equal(null);
        expect(status()).to.include(': 5 students').and.match(/^1 log .* 3 +0 +0$/m);
        expect((await TrialSheet.write(trial)).rows).to.have.length(3);
        for (const name of ['totals', 'grades']) {
          expect(trial.read(`results/${name}.csv`)).not.to.match(REAL_NAME);
        }
      });
    }

    it('in a term with a named lab and two anonymous ones', async () => {
      startCourse({columns: {review: {points: 5, lab: 2}}});
      for (const id of ['s100', 's101', 's102', 's103']) trial.handIn(`named/${id}`, 10);
      await trial.gradeWithZeros(1, 'named');
      await gradeAnonymously(2);
      await gradeAnonymously(3);
      expect(readPage('report/lab-1')).to.include('4 of 5 students').and.include('Eve Stone');
      expect(trial.read('results/report/lab-1.html')).not.to.include('data-find="anon_');
      expect(readPage('report/lab-2')).to.include('3 of 3 students').and.not.match(REAL_NAME);
      expect(readPage('report/all')).to.include('All labs: 5 students')
        .and.include('5 scores · 1 missed').and.not.match(/not graded in labs? [23]/);
      expect((await TrialSheet.write(trial)).text()).not.to.include('anon_');
      const sheet = await TrialSheet.write(trial, {}, 2);
      expect(sheet.text()).not.to.match(REAL_NAME);
      expect(await refusalOf(TrialSheet.write(trial, {section: 'Raft'}, 2)))
        .to.include('lab 2 is anonymous');
      await sheet.set('anon_k21', {'review (of 5)': '4'}).give();
      expect(status()).to.match(/\[unmarked][^-]* - anon_k22 - anon_k23$/m);
    });

    it('and shows who is missing once the names are shown', async () => {
      startCourse();
      await gradeAnonymously(1);
      for (const n of [1, 2, 3]) trial.write(`named/s10${n}/log.ts`, `// 10 1 ${n}`);
      await trial.gradeWithZeros(1, 'named');
      expect(readPage('report/lab-1')).to.include('3 of 5').and.include('2 handed in nothing');
    });
  });
});
