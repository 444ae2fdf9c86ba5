/**
 * Adds a student's attempts together, where a platform keeps each one apart.
 *
 * A student who corrects one file uploads only that file. So a later attempt replaces the files
 * that it has, and keeps the others.
 * Promises: a zip of `hand-in` is complete, and replaces all before it. If the files come from
 * several attempts, the result says which came from where.
 * Read next: uploads.ts, which reads one attempt; downloads.ts, which finds attempts.
 */
import type {GradedTexts} from '../../runner/submission/checksum';
import {isFileOfLab, splitPath} from '../../scenario/course/file-rule';
import {listOf, shownName} from '../../runner/submission/intake/choose';
import type {OpenedTree} from '../../runner/submission/intake/parts';
import {NoCode, Refused} from '../../runner/submission/intake/refused';
import {takenOf} from '../../runner/submission/intake/taken';
import type {Taken} from '../../runner/submission/intake/taken';
import {describeRivalVersions} from './rival-versions';
import type {Attempt} from './submission';
import {takeUploads} from './uploads';

/** @param attempts the oldest first. @throws Refused if the last one cannot be read. */
export async function takeAttempts(
  attempts: readonly Attempt[], opened?: OpenedTree[],
): Promise<Taken> {
  const attemptsByFile = new Map<string, Attempt>();
  const unread: string[] = [];
  let sum: Taken | undefined;
  for (const attempt of attempts) {
    let own: Taken;
    const trees: OpenedTree[] = [];
    try {
      own = await takeAttempt(attempt, sum?.texts, trees);
    } catch (error) {
      const isHarmless =
        attempt !== attempts.at(-1) || error instanceof NoCode && sum !== undefined;
      if (!(error instanceof Refused && isHarmless)) throw error;
      if (error instanceof NoCode) continue;
      unread.push(`${attemptInWords(attempt)} was not taken (${error.message})`);
      continue;
    } finally {
      opened?.push(...trees);
    }
    own = {...own, unclear: [...own.unclear, ...await describeRivalVersions(own, trees)]};
    if (own.isComplete === true) unread.length = 0;
    const earlier = own.isComplete === true ? undefined : sum;
    if (earlier === undefined) attemptsByFile.clear();
    for (const name of own.texts.keys()) attemptsByFile.set(placeAmong(name, earlier), attempt);
    sum = earlier === undefined ? own : addedUp(earlier, own);
  }
  if (sum === undefined || ![...sum.texts.keys()].some(isFileOfLab)) {
    throw new NoCode('none of the labs\' files is in it');
  }
  sum = {...sum, unclear: [...sum.unclear, ...unread]};
  const origins = attempts.flatMap(attempt => {
    const names = [...attemptsByFile].filter(([, from]) => from === attempt).map(([name]) => name);
    return names.length === 0 ? []
      : [`From ${attemptInWords(attempt)}: ${names.sort().join(', ')}`];
  });
  return origins.length > 1 ? {...sum, origins} : sum;
}

/** Even the first attempt may hold only a helper or the tests. */
async function takeAttempt(
  {uploads}: Attempt, earlier: GradedTexts | undefined, opened: OpenedTree[] | undefined,
): Promise<Taken> {
  try {
    return await takeUploads(uploads, earlier, opened);
  } catch (error) {
    if (error instanceof NoCode && earlier === undefined) return takeUploads(uploads, new Map());
    throw error;
  }
}

function addedUp(earlier: Taken, later: Taken): Taken {
  const merged = <Value>(pick: (taken: Taken) => ReadonlyMap<string, Value>): Map<string, Value> =>
    new Map([...pick(earlier), ...[...pick(later)].map(([name, value]) =>
      [placeAmong(name, earlier), value] as const)]);
  const {texts: _texts, digest: _digest, isComplete: _whole, ...about} = {...earlier, ...later};
  const replaced = [...later.texts.keys()].map(name => splitPath(name).file);
  // A remark names the file that it is about.
  const stillUnclear = earlier.unclear
    .filter(remark => !remark.split(/[ ,:]/).some(word => replaced.includes(word)));
  return takenOf(merged(({texts}) => texts), {
    ...about, writtenAt: merged(({writtenAt}) => writtenAt),
    release: later.release ?? earlier.release,
    passedOver: listOf(new Set([...earlier.passedOver, ...later.passedOver])),
    renamed: [...new Set([...earlier.renamed, ...later.renamed])],
    unclear: [...new Set([...stillUnclear, ...later.unclear])],
  });
}

/** A single upload has no folder, so 'waits.ts' corrects an earlier 'shards/waits.ts'. */
function placeAmong(name: string, earlier: Taken | undefined): string {
  const same = [...earlier?.texts.keys() ?? []].filter(other => splitPath(other).file === name);
  return same.length === 1 ? same[0]! : name;
}

function attemptInWords({attemptAt, version}: Attempt): string {
  return version === undefined
    ? `the attempt of ${attemptAt.replace('T', ' ').replace(/:00$/, '')}`
    : `version ${shownName(version)}`;
}
