/**
 * Keeps the records of a student's runs, and works out how far each lab is.
 *
 * Read next: ../../../feedback/progress/standing.ts, which `flotilla status` uses too.
 */
import {sha1} from '@noble/hashes/legacy.js';
import {bytesToHex, utf8ToBytes} from '@noble/hashes/utils.js';
import {findOpenStep} from '../../../feedback/progress/next';
import {
  DIGEST_LENGTH, KIT_TESTS, findNewestRun, listChangesForTest,
} from '../../../feedback/progress/records';
import type {DigestsByFile, TestRecord, UnitRecord} from '../../../feedback/progress/records';
import {standingOf} from '../../../feedback/progress/standing';
import type {Standing} from '../../../feedback/progress/standing';
import {findStepNumber} from '../../../feedback/progress/units';
import {listStepsOnWay} from '../../../feedback/progress/way-progress';
import {isLabOnShortWay} from '../../../feedback/progress/ways';
import {weighPoints} from '../../../scenario/points';
import type {RecordsByUnit} from '../engine/messages';
import type {SiteUnit} from '../site-data';
import type {SavedWork} from './saved-work';
import {RECORD} from './site-storage';
import type {SiteStorage} from './site-storage';
import type {SiteStanding} from './steps/marks';
import {PREDICTION} from './stored-predictions';

interface SiteRecord extends UnitRecord {
  /** Another version of the site may have other tests. */
  readonly siteVersion?: string | undefined;
}

export class ProgressPanel {
  private readonly storage: SiteStorage;
  private readonly work: SavedWork;
  private readonly siteVersion = document.body.dataset['version'];
  private readonly digestsByName = new Map<string, {text: string; digest: string}>();

  constructor(
    readonly units: readonly SiteUnit[],
    {storage, work}: {readonly storage: SiteStorage; readonly work: SavedWork},
    private readonly onChange: () => void,
  ) {
    this.storage = storage;
    this.work = work;
    storage.onOtherTab(key => {
      if (key.startsWith(RECORD) || key.startsWith(PREDICTION)) this.onChange();
    });
  }

  get records(): RecordsByUnit {
    return Object.fromEntries(this.storage.readAll<UnitRecord>(RECORD));
  }

  save(records: RecordsByUnit): void {
    for (const {id} of this.units) {
      const record = records[id];
      if (record === undefined || !Array.isArray(record.tests)) continue;
      this.storage.write(RECORD + id, {...record, siteVersion: this.findVersion(id, record)});
    }
    this.onChange();
  }

  /** A record without a new run still has the verdicts of the version that made it. */
  private findVersion(id: string, record: UnitRecord): string | undefined {
    const known = this.storage.read<SiteRecord>(RECORD + id);
    const hasNewRun = !known?.filesByOrder || findNewestRun(known) !== findNewestRun(record);
    return hasNewRun ? this.siteVersion : known.siteVersion;
  }

  standing(unit: SiteUnit): SiteStanding {
    const predicting = this.work.predictions.stateOf(unit.predictions);
    return {...this.readStanding(unit), predicting};
  }

  private readStanding(unit: SiteUnit): Standing {
    const way = this.work.way.current;
    try {
      const record = this.storage.read<SiteRecord>(RECORD + unit.id);
      if (record === undefined) return standingOf(unit, undefined, {}, way);
      const tests = record.tests.map(test => ({...test, points: weighPoints(test, unit.weights)}));
      return standingOf(unit, {...record, tests}, this.digestFiles(record), way);
    } catch {
      this.storage.free(RECORD + unit.id);
      return standingOf(unit, undefined, {}, way);
    }
  }

  /** A lab that the way takes in part stays at the way's last step in it. */
  nextStep(unit: SiteUnit): number | undefined {
    const standing = this.standing(unit);
    const open = findOpenStep(standing);
    const isSkipped = standing.postponedSteps.some(({number}) => number === open?.number);
    const lastOnWay = listStepsOnWay(standing).at(-1)?.step;
    return (isSkipped ? lastOnWay ?? open : open)?.number;
  }

  /** Says whether a run of the unit's tests could change its standing, postponed steps aside. */
  needsTests(unit: SiteUnit): boolean {
    const {changedFiles, postponedSteps} = this.standing(unit);
    // A skipped lab may go on in the files of other labs, and an edit there does not begin it.
    const ownFiles = unit.files.filter(name => !unit.part?.goesOnIn?.includes(name));
    const isSkippedLab = postponedSteps.length > 0 && !isLabOnShortWay(unit.lab.number);
    if (isSkippedLab && !this.hasEdits(ownFiles)) return false;
    const ignoredSteps = isSkippedLab ? [] : postponedSteps.map(({number}) => number);
    if (changedFiles.length > 0 && ignoredSteps.length === 0) return true;
    if (changedFiles.length === 0 && !this.hasEdits(unit.files)) return false;
    const record = this.storage.read<SiteRecord>(RECORD + unit.id);
    if (record === undefined) return true;
    const now = this.digestFiles(record);
    return record.tests.some(test => {
      if (test.needsNode || this.isStillPostponed(test)) return false;
      if (ignoredSteps.includes(findStepNumber(unit, test.title))) return false;
      const hasNeverRun = test.order === undefined;
      return hasNeverRun || listChangesForTest(record, test, now).length > 0;
    });
  }

  private hasEdits(files: readonly string[]): boolean {
    const {texts, given} = this.work;
    return files.some(name => texts[name] !== given[name]);
  }

  private isStillPostponed({postponedForLab}: TestRecord): boolean {
    if (postponedForLab === undefined || this.work.way.current === 'full') return false;
    const needed = this.units.find(({lab}) => lab.number === postponedForLab);
    return needed === undefined || this.standing(needed).state !== 'done';
  }

  /** A unit depends on other files than in its last run only if one of those has changed. */
  private digestFiles(record: SiteRecord): DigestsByFile {
    const digests = {...record.lastSeen?.files ?? record.filesByOrder[record.order]};
    const {texts} = this.work;
    for (const name of Object.keys(digests)) {
      if (name !== KIT_TESTS) digests[name] = this.digest(name, texts[name] ?? '');
    }
    if (record.siteVersion !== this.siteVersion) digests[KIT_TESTS] = '';
    return digests;
  }

  private digest(name: string, text: string): string {
    const known = this.digestsByName.get(name);
    if (known?.text === text) return known.digest;
    const hash = sha1(utf8ToBytes(text.replaceAll('\r\n', '\n')));
    const digest = bytesToHex(hash).slice(0, DIGEST_LENGTH);
    this.digestsByName.set(name, {text, digest});
    return digest;
  }
}
