/**
 * Lists a lab's versions in gradings before schema 8, which kept no result for each hand-in.
 *
 * All hand-ins with the same files of the lab were one version, with the time of the first and the
 * result of the last.
 * Read next: versions.ts, which reads later gradings.
 */
import {cameAgain, cameIn, firstWrittenAt} from './arrivals';
import {byFirstArrival} from './hand-in-order';
import {filesOf} from './hand-ins';
import type {HandIn} from './hand-ins';
import {hasSameTestsAndSeeds} from './same-tests';
import {wholeDigest} from './schema-1';
import type {LabResult, Version} from './versions';

/** @param renewed has the results of schema 8, by the digest of their submission. */
export function listFormerVersions(
  lab: number, handIns: readonly HandIn[], renewed: ReadonlyMap<string, LabResult>,
): readonly Version[] {
  const keyOf = keysIn(handIns);
  const isDated = handIns.some(handIn => handIn.isDated && handIn.asked.includes(lab));
  const isFormer = ({digest, schema, refused}: HandIn): boolean =>
    !renewed.has(digest) && ((schema ?? 0) < 8 || refused === undefined);
  const ofLab = handIns.filter(handIn => isFormer(handIn) && handIn.asked.includes(lab));
  const keys = [...new Set(ofLab.map(handIn => keyOf(handIn, lab)).reverse())].reverse();
  return keys.flatMap((files): readonly Version[] => {
    const all = handIns.filter(handIn => keyOf(handIn, lab) === files);
    const same = all.filter(isFormer);
    // Before schema 5 a version kept only one grading, which may have been renewed since.
    const graded = gradingThatStands(lab, same, isDated) ??
      all.flatMap(({digest}) => renewed.get(digest) ?? []).at(0);
    if (graded === undefined) return [];
    const first = cameIn(lab, same);
    if (!isDated) return [{...graded, ...first}];
    const dated = {files, writtenAt: firstWrittenAt(lab, same)};
    return [first, ...cameAgain(lab, same, first)].map(time => ({...graded, ...time, dated}));
  });
}

/**
 * A version may have been graded several times, with different files around it.
 * The newest tests count, and among their gradings the one of the last hand-in.
 */
export function gradingThatStands(
  lab: number, handIns: readonly HandIn[], isDated: boolean,
): LabResult | undefined {
  const all = handIns.flatMap(handIn => handIn.labs.filter(found => found.lab === lab)
    .map(found => ({handIn, found, grading: handIn.grading!})));
  const sound = all.filter(({found}) => found.slips === undefined);
  let usable = sound.length > 0 ? sound : all;
  if (isDated) {
    usable.sort((a, b) => a.grading.at.localeCompare(b.grading.at));
    const newest = usable.at(-1);
    const compare = byFirstArrival(handIns);
    usable = usable
      .filter(({grading}) => hasSameTestsAndSeeds(lab, grading, newest!.grading))
      .sort((a, b) => compare(a.handIn, b.handIn));
  }
  const last = usable.at(-1);
  return last && {found: last.found, grading: last.grading};
}

/** Schema 1 knew only the whole of a submission; the same bytes, seen later, tell its labs. */
function keysIn(handIns: readonly HandIn[]): (handIn: HandIn, lab: number) => string {
  const known = new Map<string, HandIn>();
  for (const handIn of handIns) {
    const whole = wholeDigest(handIn.digest);
    const hasLabs = Object.values(handIn.labFiles).some(({digest}) => digest !== whole);
    if (hasLabs) known.set(handIn.digest, handIn);
  }
  return (handIn, lab) =>
    filesOf(handIn.isDated ? handIn : known.get(handIn.digest) ?? handIn, lab);
}
