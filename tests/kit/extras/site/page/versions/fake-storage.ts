/** A browser's storage with a quota, and the tabs that share it. */
import {SavedWork} from '../../../../../../harness/extras/site/page/saved-work';
import {
  MirroredStorage,
} from '../../../../../../harness/extras/site/page/versions/mirrored-storage';
import type {
  BrowserStorage,
} from '../../../../../../harness/extras/site/page/versions/mirrored-storage';

export const PREFIX = 'flotilla:/light/:';
export const GIVEN = {'log.ts': '// given log', 'terms.ts': '// given terms'};

export interface Tab {
  readonly storage: MirroredStorage;
  readonly work: SavedWork;
}

export class FakeStorage implements BrowserStorage {
  readonly textsByKey = new Map<string, string>();

  constructor(public quota = Infinity) {}

  get length(): number {
    return this.textsByKey.size;
  }

  key(position: number): string | null {
    return [...this.textsByKey.keys()][position] ?? null;
  }

  getItem(key: string): string | null {
    return this.textsByKey.get(key) ?? null;
  }

  setItem(key: string, text: string): void {
    const wanted = new Map(this.textsByKey).set(key, text);
    if ([...wanted].flat().join('').length > this.quota) throw new Error('QuotaExceededError');
    this.textsByKey.set(key, text);
  }

  removeItem(key: string): void {
    this.textsByKey.delete(key);
  }

  openTab(): Tab {
    const storage = new MirroredStorage(PREFIX, this);
    return {storage, work: new SavedWork(GIVEN, storage, () => undefined)};
  }
}

export function versionTexts({work}: Tab): string[] {
  return work.versions.list().flatMap(({texts}) => Object.values(texts));
}
