/**
 * Tells a student which earlier labs are broken, unwritten or missing in the files of a later one.
 *
 * Promises: a sentence speaks only of the files that were graded, because a newer submission may
 * have the fix. It names no lab if the grading has not recorded one. It advises a repair only if
 * that changes a verdict.
 * Read next: grade/model/stand-in-runs.ts.
 */
import {computedOnce} from '../../system/computed-once';
import type {BrokenLab, LabGrade} from '../../grade/model/grade';

const listFormat = computedOnce(() => new Intl.ListFormat('en-GB'));

export interface BrokenNotice {
  readonly headline: string;
  readonly advice: string;
}

export function noticesOnBrokenLabs(labs: readonly LabGrade[]): readonly BrokenNotice[] {
  return [
    ...noticesOnMistakes(labs.map(lab => keepBroken(lab, hasMistake))),
    ...noticesOnUnwrittenLabs(labs.map(lab => keepBroken(lab, isUnwrittenAndNeeded))),
    ...noticesOnMissingFiles(labs),
  ];
}

function keepBroken(lab: LabGrade, isKept: (broken: BrokenLab) => boolean): LabGrade {
  if (lab.brokenEarlier === undefined) return lab;
  return {...lab, brokenEarlier: lab.brokenEarlier.filter(isKept)};
}

function hasMistake({missingFiles, isUnwritten}: BrokenLab): boolean {
  return missingFiles === undefined && isUnwritten !== true;
}

function isUnwrittenAndNeeded({isUnwritten, changesVerdict}: BrokenLab): boolean {
  return isUnwritten === true && changesVerdict;
}

function noticesOnUnwrittenLabs(labs: readonly LabGrade[]): readonly BrokenNotice[] {
  const affected = labs.filter(({brokenEarlier = []}) => brokenEarlier.length > 0);
  return groupAlike(affected).map(group => ({
    headline: `${brokenInWords(group[0]!)} not finished in the files that were graded for ` +
      `${nameGroup(group)}.`,
    advice: ['At least one test needs that code.', ...explainCountedRun(group)].join(' '),
  }));
}

/** A missing file is worth a notice only if the points come from its stand-in. */
function noticesOnMissingFiles(labs: readonly LabGrade[]): readonly BrokenNotice[] {
  const affected = labs.filter(lab => lab.counted !== 'own' && missingInWords(lab) !== '');
  return [...Map.groupBy(affected, missingInWords)].map(([files, group]) => ({
    headline: `The files that were graded for ${nameGroup(group)} do not include ${files}.`,
    advice: explainPoints(group),
  }));
}

function missingInWords({brokenEarlier = []}: LabGrade): string {
  return listFormat().format(new Set(brokenEarlier.flatMap(({missingFiles = []}) => missingFiles)));
}

function noticesOnMistakes(labs: readonly LabGrade[]): readonly BrokenNotice[] {
  const affected = labs.filter(({brokenEarlier, counted}) =>
    (brokenEarlier === undefined ? counted === 'stand-ins' : brokenEarlier.length > 0));
  return groupAlike(affected).map(group => ({
    headline: `${brokenInWords(group[0]!)} still broken in the files that were graded for ` +
      `${nameGroup(group)}.`,
    advice: [...explainCountedRun(group), ...adviseRepair(group)].join(' '),
  }));
}

/** Labs share a notice if it would say the same of each. */
function groupAlike(labs: readonly LabGrade[]): readonly (readonly LabGrade[])[] {
  const groups =
    Map.groupBy(labs, lab => `${brokenInWords(lab)} ${lab.counted} ${repairHelps(lab)}`);
  return [...groups.values()];
}

/** A grading that names no lab has counted the stand-ins only if they won points. */
function repairHelps({brokenEarlier}: LabGrade): boolean {
  return brokenEarlier?.some(({changesVerdict}) => changesVerdict) ?? true;
}

function explainCountedRun(labs: readonly LabGrade[]): readonly string[] {
  return labs[0]!.counted === 'own' ? [] : [explainPoints(labs)];
}

function explainPoints(labs: readonly LabGrade[]): string {
  const rerun = nameLabs(labs.flatMap(listRerun));
  return `The points of ${rerun} come from a run with a correct version of that code.`;
}

/** If only a lab's own parts are broken, stand-ins serve just the parts after the first one. */
function listRerun({lab, brokenEarlier = [], scenarios}: LabGrade): readonly string[] {
  const parts = [...new Set(scenarios.map(({part = ''}) => `${lab}${part}`))].sort();
  const names = brokenEarlier.map(({name}) => name).sort();
  const isOnlyOwn = names.length > 0 && names.every(name => parts.includes(name));
  const later = isOnlyOwn ? parts.filter(part => part > names[0]!) : [];
  return later.length === 0 ? [String(lab)] : later;
}

function nameGroup(labs: readonly LabGrade[]): string {
  return nameLabs(labs.map(({lab}) => String(lab)));
}

function nameLabs(names: readonly string[]): string {
  return `${names.length === 1 ? 'lab' : 'labs'} ${listFormat().format(names)}`;
}

function adviseRepair(labs: readonly LabGrade[]): readonly string[] {
  if (!repairHelps(labs[0]!)) return [];
  const masked = labs.flatMap(({scenarios}) => scenarios).filter(({isMasked}) => isMasked);
  const earliest = labs[0]?.brokenEarlier?.[0]?.name;
  if (masked.length === 0 || earliest === undefined) {
    return ['Fix the earlier mistake first, because your own test runs still have it.'];
  }
  const fact = masked.length === 1
    ? 'One test passes on your own files, and fails'
    : `${masked.length} tests pass on your own files, and fail`;
  return [
    `${fact} only with the correct earlier code.`,
    `Repair lab ${earliest} first, and then run the tests again.`,
  ];
}

function brokenInWords({brokenEarlier}: LabGrade): string {
  if (brokenEarlier === undefined) return 'An earlier lab or part is';
  const names = brokenEarlier.map(({name}) => name);
  return names.length === 1 ? `Lab ${names[0]} is` : `Labs ${listFormat().format(names)} are`;
}
