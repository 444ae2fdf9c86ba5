/**
 * Tells a student which earlier labs are still broken in the files of a later one.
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
  const affected = labs.filter(({brokenEarlier, counted}) =>
    (brokenEarlier === undefined ? counted === 'stand-ins' : brokenEarlier.length > 0));
  const groups = groupedBy(affected, lab => `${brokenInWords(lab)} ${lab.counted}`);
  return [...groups.values()].map(group => {
    const first = group[0]!;
    const later = nameLabs(group.map(({lab}) => String(lab)));
    const rerun = nameLabs(group.flatMap(listRerun));
    const points = first.counted === 'own' ? ''
      : `The points of ${rerun} come from a run with a correct version of that code. `;
    return {
      headline: `${brokenInWords(first)} still broken in the files that were graded for ${later}.`,
      advice: points + adviseRepair(group),
    };
  });
}

/** If only a lab's own parts are broken, stand-ins serve just the parts after the first one. */
function listRerun({lab, brokenEarlier = [], scenarios}: LabGrade): readonly string[] {
  const parts = [...new Set(scenarios.map(({part = ''}) => `${lab}${part}`))].sort();
  const names = brokenEarlier.map(({name}) => name).sort();
  const isOnlyOwn = names.length > 0 && names.every(name => parts.includes(name));
  const later = isOnlyOwn ? parts.filter(part => part > names[0]!) : [];
  return later.length === 0 ? [String(lab)] : later;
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
