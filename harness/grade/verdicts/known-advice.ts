/**
 * Remembers the search for "Fix first", so that the same files are searched once.
 *
 * The answers lie beside their lab's verdicts, and are trusted by the same rules: each line has a
 * checksum and the run's seal, and an answer that a limit had a part in is not kept.
 * Promises: it has files of its own, so nothing in it is ever read as a verdict.
 * Read next: ../engine/suspected-function.ts, which names its questions; store.ts.
 */
import type {Lab} from '../../scenario/labs';
import type {FunctionToFix} from '../model/grade';
import {placeName} from './names';
import type {Circumstances} from './names';
import {VerdictStore} from './store';

/** An answer without a function says that the search names nobody. */
export interface Advice {
  readonly found?: FunctionToFix;
}

export interface SearchedAdvice extends Advice {
  /** True if another search might end otherwise. */
  readonly isFleeting?: boolean;
}

interface AdviceOptions {
  readonly folder: string;
  readonly seal?: string;
  readonly force?: boolean;
}

const LOOK_AGAIN_MS = 100;

/** For one submission. */
export class KnownAdvice {
  private readonly store: VerdictStore<Advice>;

  constructor(private readonly about: Circumstances, private readonly options: AdviceOptions) {
    this.store = new VerdictStore(options.folder, about.rooms, options.seal);
  }

  /** @param question a digest of all that the answer depends on, other than the lab's files. */
  async answer(
    lab: Lab, question: string, search: () => Promise<SearchedAdvice>,
  ): Promise<Advice> {
    const place = `${placeName(lab, 'own', this.about)}-advice`;
    if (this.options.force === true) return this.keep(place, question, await search());
    const release = await this.claim(place);
    try {
      return this.store.read(place).get(question) ?? this.keep(place, question, await search());
    } finally {
      release();
    }
  }

  private keep(place: string, question: string, {isFleeting, ...advice}: SearchedAdvice): Advice {
    if (isFleeting !== true) this.store.add(place, new Map([[question, advice]]));
    return advice;
  }

  /** Waits while another worker searches the same files. */
  private async claim(place: string): Promise<() => void> {
    for (;;) {
      const release = this.store.claim(place);
      if (release !== undefined) return release;
      await new Promise(resolve => { setTimeout(resolve, LOOK_AGAIN_MS); });
    }
  }
}
