/**
 * Digests of everything that a lazy report file is made from.
 *
 * Promises: a digest changes with the file's inputs, with the texts and kept files of its grades,
 * and with the content of any file of the kit. It does not read the course's files, and only looks
 * at their sizes and times. So a copy of the course gets other digests, which costs only time.
 * Does not: cover the policy, because a grade already has all that the policy means for it.
 * Read next: report-writer.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {digestKitFiles, labTestFolders} from '../../../parts/build';
import {listKitFiles} from '../../../parts/kit-files';
import {computedOnce} from '../../../system/computed-once';
import {listCourseTexts} from '../../../handout/course-skeleton';
import {keptFolderBeside} from '../../journal/kept-files';
import type {Grade, LabGrade, ScenarioGrade} from '../../../grade/model/grade';
import type {ClassGrades} from '../../points/class-grades';
import type {LazyFile} from '../formats/report-maker';

const KIT_PLACES = [
  'harness', 'labs', 'skeleton', 'package.json', 'node_modules/.package-lock.json',
];
const DIGEST_LENGTH = 22;
const TEST_DIGEST_LENGTH = 11;

export class InputDigests {
  /** A process keeps the code that it has loaded, so it looks at the kit only once. */
  static readonly kitStamp = computedOnce(stampKit);

  private readonly common: string;
  private readonly byInputs = new WeakMap<LazyFile['inputs'], string>();
  private readonly byGrade = new Map<Grade, string>();
  private readonly byTests = new Map<readonly ScenarioGrade[], string>();
  private readonly byTest = new Map<ScenarioGrade, string>();

  constructor(
    private readonly classGrades: ClassGrades,
    private readonly outFolder: string,
    courseName: string,
  ) {
    const {kit} = classGrades.run;
    this.common =
      digestText(JSON.stringify([InputDigests.kitStamp(), kit, courseName, listCourseTexts()]));
  }

  digestOf({inputs}: LazyFile): string {
    return this.byInputs.getOrInsertComputed(inputs, () => {
      const parts = inputs.map(input => (typeof input === 'string' ? input : this.ofGrade(input)));
      return digestText(JSON.stringify([this.common, parts]));
    });
  }

  /** True if a text of these inputs has turned out to be damaged, and only on reading. */
  hasHiddenDamage({inputs}: LazyFile): boolean {
    const {hasHiddenDamage} = this.classGrades;
    return inputs.some(input => typeof input !== 'string' && hasHiddenDamage(input));
  }

  /** The stamp changes with the lab's long texts and with its kept files. */
  stampLab(grade: Grade, {lab, checksum}: LabGrade): string {
    const kept = checksum && stampFile(path.join(keptFolderBeside(this.outFolder), checksum));
    return `${this.classGrades.textsStamp(grade, lab)} ${kept}`;
  }

  private ofGrade(grade: Grade): string {
    let digest = this.byGrade.get(grade);
    if (digest === undefined) {
      const labs = grade.labs.map(lab => ({...this.ofLab(lab), files: this.stampLab(grade, lab)}));
      // No page shows a column, an exam or a hunt that is still open for its student.
      const cells = grade.cells?.filter(({key, state}) =>
        typeof key === 'number' || state !== 'open');
      digest = digestText(JSON.stringify({...grade, labs, cells, policy: undefined}));
      this.byGrade.set(grade, digest);
    }
    return digest;
  }

  private ofLab({scenarios, earlierStage, ...lab}: LabGrade): object {
    const earlier = earlierStage && this.ofLab(earlierStage);
    return {...lab, scenarios: this.ofTests(scenarios), earlier};
  }

  private ofTests(tests: readonly ScenarioGrade[]): string {
    let digest = this.byTests.get(tests);
    if (digest === undefined) {
      digest = digestText(tests.map(test => this.ofTest(test)).join(''));
      this.byTests.set(tests, digest);
    }
    return digest;
  }

  /** The class shares one object for each test that passed, so few of them are hashed. */
  private ofTest(test: ScenarioGrade): string {
    if (test.verdict === 'failed') return JSON.stringify(test);
    let digest = this.byTest.get(test);
    if (digest === undefined) {
      digest = digestText(JSON.stringify(test)).slice(0, TEST_DIGEST_LENGTH);
      this.byTest.set(test, digest);
    }
    return digest;
  }
}

/** No program can set a file's ctime, so the stamp changes with every edit. */
export function stampFile(file: string): string {
  try {
    const {size, mtimeMs, ctimeMs} = fs.statSync(file, {throwIfNoEntry: false}) ?? {};
    return `${size} ${mtimeMs} ${ctimeMs}`;
  } catch {
    return 'unreadable';
  }
}

/** The stamp ignores the files' times, because `npm ci` and git change them. */
function stampKit(): string {
  const files = [...KIT_PLACES, ...labTestFolders()].flatMap(listKitFiles);
  return digestText(`${process.version} ${digestKitFiles(files)}`);
}

function digestText(text: string): string {
  return crypto.hash('sha256', text, 'base64url').slice(0, DIGEST_LENGTH);
}
