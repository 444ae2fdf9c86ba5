/**
 * Describes a students' copy for the page: its labs, its given files, and the first picture.
 *
 * Read next: site-data.ts.
 */
import type {CopyFiles} from '../handout/copy-files';
import {SKELETON} from '../handout/next-release';
import {InProcessHost} from '../host/in-process-host';
import {kitBuild} from '../parts/build';
import {failedTimeline} from '../picture/failed-timeline';
import {allRecordings} from '../play/recordings';
import {unitsOf} from '../progress/units';
import type {Unit} from '../progress/units';
import {warmUp} from '../scenario/labs';
import {registry} from '../scenario/registry';
import {newestRelease, releaseNamedBy} from '../scenario/release-notes';
import {runSeed} from '../scenario/run';
import {findSubject} from '../scenario/subject';
import {GRADED_NAMES, gradedText, isInWarmUp, whyPassedOver} from '../submission/file-rule';
import {WrongUse} from '../system/wrong-use';
import type {Picture} from './engine/messages';
import type {SiteCopy} from './site-copy';
import type {SiteUnit, StartData, Texts} from './site-data';

/** @throws WrongUse */
export async function describeCopy(copy: SiteCopy): Promise<Omit<StartData, 'firstPage'>> {
  const {title, files, choice} = copy;
  const units = unitsOf([warmUp, ...choice.labs], page => String(files.get(page)), choice.course);
  const siteUnits = units.filter(runsInBrowser).map(unit => toSiteUnit(unit, files));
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
    firstPicture: await recordFirstPicture(),
  };
}

export function selectTexts(files: CopyFiles, isWanted: (file: string) => boolean): Texts {
  const wanted = [...files].filter(([file]) => isWanted(file));
  return Object.fromEntries(wanted.map(([file, bytes]) => [file, gradedText(bytes).toString()]));
}

function runsInBrowser({kind, lab}: Unit): boolean {
  return kind === 'warm-up' || lab.elective === undefined;
}

function toSiteUnit(unit: Unit, copy: CopyFiles): SiteUnit {
  const {id, kind, lab, part} = unit;
  const files = part?.files ?? lab.files.map(({file}) => file);
  const address = kind === 'warm-up' ? id : `lab-${id}`;
  const lecture = /npx flotilla play ([\w-]+)/.exec(String(copy.get(unit.page)))?.[1];
  return {...unit, address, lecture, files: [...files, ...part?.goesOnIn ?? []]};
}

/** The page shows this run while it loads the compiler. */
async function recordFirstPicture(): Promise<Picture> {
  const definition = registry.scenariosOf(warmUp)[0]!;
  const {outcome: {failure}, trace} = await runSeed(definition, {
    subject: findSubject('skeleton'), host: new InProcessHost(), seed: 1, wholeTrace: true,
  });
  return {
    title: definition.title,
    claim: failure!.parts.claim,
    runs: [{timeline: failedTimeline(failure!, trace)}],
  };
}
