/**
 * Tells a student which earlier labs are still broken, or missing, in the files of a later one.
 *
 * Promises: a sentence speaks only of the files that were graded, because a newer submission may
 * have the fix. It names no lab if the grading has not recorded one.
 * Read next: points/stand-in-runs.ts.
 */
import {groupedBy} from '../../system/grouped-by';
import type {LabGrade} from '../points/grade';

const LIST = new Intl.ListFormat('en-GB');

export interface BrokenNotice {
  readonly headline: string;
  readonly advice: string;
}

export function noticesOnBrokenLabs(labs: readonly LabGrade[]): readonly BrokenNotice[] {
  return [...noticesOnMistakes(labs.map(withoutMissingLabs)), ...noticesOnMissingFiles(labs)];
}

function withoutMissingLabs(lab: LabGrade): LabGrade {
  if (lab.brokenEarlier === undefined) return lab;
  const brokenEarlier = lab.brokenEarlier.filter(({missingFiles}) => missingFiles === undefined);
  return {...lab, brokenEarlier};
}

/** A missing file is worth a notice only if the points come from its stand-in. */
function noticesOnMissingFiles(labs: readonly LabGrade[]): readonly BrokenNotice[] {
  const affected = labs.filter(lab => lab.counted !== 'own' && missingInWords(lab) !== '');
  return [...groupedBy(affected, missingInWords)].map(([files, group]) => ({
    headline: `The files that were graded for ${nameGroup(group)} do not include ${files}.`,
    advice: explainPoints(group),
  }));
}

function missingInWords({brokenEarlier = []}: LabGrade): string {
  return LIST.format(new Set(brokenEarlier.flatMap(({missingFiles = []}) => missingFiles)));
}

function noticesOnMistakes(labs: readonly LabGrade[]): readonly BrokenNotice[] {
  const affected = labs.filter(({brokenEarlier, counted}) =>
    (brokenEarlier === undefined ? counted === 'stand-ins' : brokenEarlier.length > 0));
  const groups = groupedBy(affected, lab => `${brokenInWords(lab)} ${lab.counted}`);
  return [...groups.values()].map(group => {
    const first = group[0]!;
    const later = nameGroup(group);
    const points = first.counted === 'own' ? '' : `${explainPoints(group)} `;
    return {
      headline: `${brokenInWords(first)} still broken in the files that were graded for ${later}.`,
      advice: points + adviseRepair(group),
    };
  });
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
  return `${names.length === 1 ? 'lab' : 'labs'} ${LIST.format(names)}`;
}

function adviseRepair(labs: readonly LabGrade[]): string {
  const masked = labs.flatMap(({scenarios}) => scenarios).filter(({isMasked}) => isMasked);
  const earliest = labs[0]?.brokenEarlier?.[0]?.name;
  if (masked.length === 0 || earliest === undefined) {
    return 'Fix the earlier mistake first, because your own test runs still have it.';
  }
  const fact = masked.length === 1
    ? 'One test passes on your own files, and fails'
    : `${masked.length} tests pass on your own files, and fail`;
  return `${fact} only with the correct earlier code. Repair lab ${earliest} first, and then run ` +
    'the tests again.';
}

function brokenInWords({brokenEarlier}: LabGrade): string {
  if (brokenEarlier === undefined) return 'An earlier lab or part is';
  const names = brokenEarlier.map(({name}) => name);
  return names.length === 1 ? `Lab ${names[0]} is` : `Labs ${LIST.format(names)} are`;
}
