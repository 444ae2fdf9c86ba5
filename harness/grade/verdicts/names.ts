/**
 * The name of a verdict: a digest of everything that it depends on.
 *
 * That is what its boxes can import, the scenario with its spec file and its seeds, the kit, and
 * the machine's part: Node and the sandbox. Who handed the files in is no part of it.
 * Promises: whatever could have changed a verdict changes its name. Files of labs up to this one
 * count, needed or not, since their code has run in the same process. Any other file counts if
 * these import it.
 * Read next: known-verdicts.ts, which asks for verdicts by name; spec-digest.ts.
 */
import crypto from 'node:crypto';
import type {Languages} from '../../scenario/programs/languages';
import {needsOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {entryFiles, followImports} from '../../scenario/own-imports';
import {asOwnFiles, firstLabWith, isInElective} from '../model/lab-files';
import {sandboxKey} from '../model/sandbox-identity';
import type {SandboxIdentity} from '../model/sandbox-identity';
import type {Task} from '../engine/tasks';
import {specDigest} from './spec-digest';
import {electiveDigest} from './verdict-files';

/** The same for all labs of a submission. */
export interface Circumstances extends SandboxIdentity {
  /** Of the kit's code, its tests left out. */
  readonly rooms: string;
  /** In which order students' own tests meet implementations. */
  readonly testsSeed: number;
  /** By the name within the skeleton. */
  readonly texts: ReadonlyMap<string, Buffer>;
  /** The grader supplies these files, because the course left their labs out. */
  readonly compiledFiles?: readonly string[];
  readonly deadlineMs?: number;
  /** The policy's, if it names any. */
  readonly languages?: Languages;
  /** Other digests of tests than those of today: how the kit's own tests correct one. */
  readonly specDigestOf?: typeof specDigest;
}

/** On the student's own files, or with stand-ins for those named: 'stood in for log.ts'. */
export type Basis = 'own' | `stood in${string}`;

/** Names the verdicts of a lab that are kept together. */
export function placeName(lab: Lab, basis: Basis, circumstances: Circumstances): string {
  const {rooms, testsSeed, texts, compiledFiles = [], deadlineMs, languages} = circumstances;
  const sandbox = sandboxKey(circumstances);
  const hash = crypto.createHash('sha256').update(JSON.stringify([
    rooms, process.version, process.platform, process.arch, sandbox, testsSeed, deadlineMs ?? null,
    basis, lab.number, electiveDigest(lab), ...lab.isFromScratch === true ? [languages] : [],
    ...compiledFiles,
  ]));
  const imported = followImports(entryFiles(lab), asOwnFiles(texts));
  for (const name of [...texts.keys()].sort()) {
    const first = firstLabWith(name);
    const isSeen = isInElective(lab, name) || first <= lab.number ||
      needsOf(lab.number).labs.includes(first) || imported.has(name);
    if (!isSeen) continue;
    hash.update(`\0${name}\0`).update(crypto.hash('sha256', texts.get(name)!));
  }
  return `${lab.number}-${hash.digest('hex').slice(0, 32)}`;
}

/** Names a verdict among those of its lab. */
export function verdictName(
  {definition, isHidden, seeds, hasFewSeeds, confirmedSeeds}: Task,
  {specDigestOf = specDigest}: Pick<Circumstances, 'specDigestOf'> = {},
): string {
  return crypto.hash('sha256', JSON.stringify([
    definition.name, isHidden, specDigestOf(definition), seeds, hasFewSeeds,
    [...confirmedSeeds].sort((a, b) => a - b),
  ])).slice(0, 32);
}
