/**
 * The earlier versions of a student's files.
 *
 * Promises: each version is whole without the others. A step's first version never expires, and
 * neither does a version in the former format.
 * Read next: versions-dialog.ts; mirrored-storage.ts.
 */
import type {Texts} from '../../site-data';
import {FORMER_VERSION, isVersionKey, VERSION} from './mirrored-storage';
import type {MirroredStorage} from './mirrored-storage';

export const RESCUES_MAX = 100;
const KINDS = ['step', 'rescue', 'former'] as const;

export interface Version {
  /** A rescue has texts that were about to be deleted or replaced. */
  readonly kind: (typeof KINDS)[number];
  readonly title: string;
  readonly atMs: number;
  readonly texts: Texts;
}

export interface StoredVersion extends Version {
  readonly key: string;
}

interface FormerVersion {
  readonly name: string;
  readonly text: string;
  readonly modifiedMs: number;
}

export class VersionStore {
  constructor(private readonly storage: MirroredStorage) {}

  get count(): number {
    return this.storage.listKeys().filter(isVersionKey).length;
  }

  /** The newest version comes first. Damaged ones are left out. */
  list(): StoredVersion[] {
    const versions = [...this.storage.readAll<Version>(VERSION)]
      .map(([id, version]) => ({...version, key: VERSION + id}));
    for (const [id, file] of this.storage.readAll<FormerVersion>(FORMER_VERSION)) {
      versions.push({
        key: FORMER_VERSION + id,
        kind: 'former',
        title: 'Before it was replaced',
        atMs: file.modifiedMs,
        texts: {[file.name]: file.text},
      });
    }
    return versions.filter(isVersion).sort((first, second) => second.atMs - first.atMs);
  }

  rescue(title: string, texts: Texts): void {
    if (Object.keys(texts).length === 0) return;
    const rescues = this.list().filter(({kind}) => kind === 'rescue');
    const repeated = rescues.filter(version => hasSameTexts(version, texts));
    const others = rescues.filter(version => !repeated.includes(version));
    // A backup may have brought many more versions. They expire one at a time, the oldest first.
    const expired = others.length < RESCUES_MAX ? [] : others.slice(-1);
    this.add({kind: 'rescue', title, texts, atMs: this.nextTimeMs()});
    for (const {key} of [...repeated, ...expired]) this.storage.free(key);
  }

  /**
   * Keeps the lab's files, and all others that have changed since a step last passed.
   * Tests run at each pause in typing, so a step keeps only its first and its latest version.
   */
  keepStep(title: string, edited: Texts, labFiles: readonly string[]): void {
    const steps = this.list().filter(({kind}) => kind === 'step');
    const ofThisStep = steps.filter(version => version.title === title);
    // The list ends with the step's first version, which stays.
    const outdated = ofThisStep.slice(0, -1);
    const isChanged = (name: string): boolean => {
      const newest = steps.find(({texts}) => name in texts);
      return newest?.texts[name] !== edited[name];
    };
    const wouldBeLost = (name: string): boolean => outdated.some(({texts}) => name in texts);
    const names = Object.keys(edited)
      .filter(name => labFiles.includes(name) || isChanged(name) || wouldBeLost(name));
    if (names.length === 0) return;
    if (ofThisStep.length > 0 && !names.some(isChanged)) return;
    const texts = Object.fromEntries(names.map(name => [name, edited[name]!]));
    this.add({kind: 'step', title, texts, atMs: this.nextTimeMs()});
    for (const {key} of outdated) this.storage.free(key);
  }

  addMissing(versions: readonly Version[]): void {
    const known = this.list();
    for (const version of versions) {
      const isKnown =
        known.some(other => other.atMs === version.atMs && hasSameTexts(other, version.texts));
      if (!isKnown) this.add(version);
    }
  }

  private add({kind, title, atMs, texts}: Version): void {
    // Two tabs may add a version in the same millisecond.
    const suffix = Math.random().toString(36).slice(2, 8);
    const id = `${atMs}-${suffix}`;
    this.storage.write(VERSION + id, {kind, title, atMs, texts});
  }

  /** Versions keep their order even if the clock is set back. */
  private nextTimeMs(): number {
    const newestMs = this.list()[0]?.atMs ?? 0;
    return Math.max(Date.now(), newestMs + 1);
  }
}

export function isVersion(value: Partial<Version> | null): boolean {
  const {kind, title, atMs, texts} = value ?? {};
  if (!kind || !texts || typeof title !== 'string' || !Number.isFinite(atMs)) return false;
  return KINDS.includes(kind) && Object.values(texts).every(text => typeof text === 'string');
}

function hasSameTexts(version: Version, texts: Texts): boolean {
  return Object.keys({...version.texts, ...texts})
    .every(name => version.texts[name] === texts[name]);
}
