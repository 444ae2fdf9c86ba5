/**
 * Describes a students' copy for the page: its labs and its given files.
 *
 * Read next: site-data.ts.
 */
import type {CopyFiles} from '../../handout/copy-files';
import {SKELETON} from '../../handout/next-release';
import {scoringOf} from '../../handout/choice';
import {kitBuild} from '../../parts/build';
import {allRecordings} from '../../tutor/play/recordings';
import {stepTextsIn, unitsOf} from '../../feedback/progress/units';
import type {Unit} from '../../feedback/progress/units';
import {listUsedFiles, warmUp} from '../../scenario/labs';
import {newestRelease, releaseNamedBy} from '../../scenario/course/release-notes';
import {
  GRADED_NAMES, gradedText, isInWarmUp, whyPassedOver,
} from '../../scenario/course/file-rule';
import {WrongUse} from '../../system/wrong-use';
import {listChapters} from './chapters/chapter-list';
import {listChoosableIds} from './chapters/predictions';
import {measureDiagrams} from './diagram-columns';
import type {SiteCopy} from './site-copy';
import type {SiteUnit, StartData, Texts} from './site-data';
import {findMentionsByStep} from './step-mentions';

/** @throws WrongUse */
export async function describeCopy(copy: SiteCopy): Promise<Omit<StartData, 'firstPage'>> {
  const {title, files, choice} = copy;
  const readPage = (page: string): string => String(files.get(page));
  const units = unitsOf([warmUp, ...choice.labs], readPage, scoringOf(choice));
  const siteUnits = units.filter(runsInBrowser).map(unit => toSiteUnit(unit, copy));
  if (siteUnits.every(unit => unit.kind === 'warm-up')) {
    throw new WrongUse('none of these labs runs in a browser: a site needs one of labs 1 to 7');
  }
  const skeleton = new Map([...files].filter(([file]) => file.startsWith(SKELETON))
    .map(([file, bytes]) => [file.slice(SKELETON.length), bytes]));
  const release = newestRelease(skeleton.keys()) ?? 0;
  return {
    title,
    kit: kitBuild(),
    isCourse: copy.isReleased,
    units: siteUnits,
    otherLabs: units.filter(unit => !runsInBrowser(unit)).map(unit => unit.heading),
    lectures: allRecordings().map(({runs, ...lecture}) => lecture),
    given: selectTexts(skeleton, name => isInWarmUp(name) || whyPassedOver(name) === undefined),
    releaseNotes: selectTexts(skeleton, name => releaseNamedBy(name) === release),
    gradedNames: GRADED_NAMES,
  };
}

/** These labs need the command line. The site only shows their pages, at these addresses. */
export function listElectives(copy: SiteCopy): readonly Pick<SiteUnit, 'id' | 'address'>[] {
  const {files, choice} = copy;
  const units = unitsOf(choice.labs, page => String(files.get(page)), choice.course);
  return units.filter(unit => !runsInBrowser(unit)).map(({id, page}) => ({id, address: page}));
}

export function selectTexts(files: CopyFiles, isWanted: (file: string) => boolean): Texts {
  const wanted = [...files].filter(([file]) => isWanted(file));
  return Object.fromEntries(wanted.map(([file, bytes]) => [file, gradedText(bytes).toString()]));
}

function runsInBrowser({kind, lab}: Unit): boolean {
  return kind === 'warm-up' || lab.elective === undefined;
}

function listPredictionIds({id}: Unit, files: CopyFiles): readonly string[] {
  return listChapters(files).filter(({unit}) => unit === id)
    .flatMap(chapter => listChoosableIds(chapter, files));
}

function toSiteUnit(unit: Unit, copy: SiteCopy): SiteUnit {
  const {id, kind, lab, part} = unit;
  const files = part?.files ?? lab.files.map(({file}) => file);
  const address = kind === 'warm-up' ? id : `lab-${id}`;
  const page = String(copy.files.get(unit.page));
  const {share, scenarios} = copy.choice.course?.[lab.number] ?? {};
  return {
    ...unit,
    address,
    name: /^# (.+)/m.exec(page)?.[1] ?? unit.heading,
    files: [...files, ...part?.goesOnIn ?? []],
    checkedFiles: listUsedFiles([lab]),
    weights: {share, scenarios},
    predictions: listPredictionIds(unit, copy.files),
    mentionsByStep: findMentionsByStep(page),
    diagramColumnsByStep:
      Object.fromEntries(stepTextsIn(page).map(step => [step.number, measureDiagrams(step.text)])),
  };
}
