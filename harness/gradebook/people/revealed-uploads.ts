/**
 * Finds an anonymous upload again once its platform shows the names.
 *
 * Promises: pure. Only the same bytes or the platform's own number join two uploads, and only
 * within one lab. Moodle keeps the participant's number, and Canvas keeps the number of each file.
 * Read next: anonymity.ts; people.ts, which finds the owners.
 */
import {computedOnce} from '../../system/computed-once';
import type {HandIn, HandIns} from '../journal/hand-ins';
import type {Anonymity} from './anonymity';
import {platformNameIn} from './identity-keys';
import type {OwnedPart} from './sightings';

/** Both find the file's number and name: 'anon_x9Yab_9001_log.ts', 'leekim_4102_9001_log.ts'. */
const HIDDEN_FILE = /^(?:LATE_)?anon_[A-Za-z0-9]+_(\d+_.+)$/s;
const NAMED_FILE = /_\d{3,}_(\d+_.+)$/s;
/** After an older grading, staff were told to enter such marks again, so they must not follow. */
const NUMBERS_SCHEMA = 12;

export class RevealedUploads {
  private readonly hiddenByName: ReadonlyMap<string, readonly HandIn[]>;
  private readonly named: readonly HandIn[];
  private readonly membersByName = computedOnce(() =>
    Map.groupBy(this.journal.runs.flatMap(({members}) => members), ({name}) => name));
  private readonly namedByteKeys = computedOnce(() => new Set(this.named.flatMap(listByteKeys)));
  private readonly namedByNumber = computedOnce(() => {
    const newActIds =
      new Set(this.journal.acts.filter(({schema}) => schema >= NUMBERS_SCHEMA).map(({id}) => id));
    const entries = this.named.filter(({actIds: [grading = '']}) => newActIds.has(grading))
      .flatMap(handIn => this.listNumberKeys(handIn).map(key => ({key, handIn})));
    return Map.groupBy(entries, ({key}) => key);
  });

  constructor(
    parts: readonly OwnedPart[], private readonly journal: Pick<HandIns, 'runs' | 'acts'>,
    anonymity: Anonymity,
  ) {
    const all = parts.map(({handIn}) => handIn);
    const hidden = all.filter(({submission}) => anonymity.isPseudonym(submission));
    this.hiddenByName = Map.groupBy(hidden, ({submission}) => submission);
    this.named = all.filter(one => !one.isOldFormat && !this.hiddenByName.has(one.submission));
  }

  /** An upload has come again with a name. A refused one has no bytes, so its number counts too. */
  isReplaced({handIn, sighting}: OwnedPart): boolean {
    if (!this.hiddenByName.has(handIn.submission) || sighting.students.length > 0) return false;
    return listByteKeys(handIn).every(key => this.namedByteKeys().has(key)) ||
      handIn.refused !== undefined && this.findByNumber(handIn).length > 0;
  }

  /** Lists the uploads under a pseudonym. Any other name has none. */
  listHidden(submission: string): readonly HandIn[] {
    return this.hiddenByName.get(submission) ?? [];
  }

  /** Lists the named uploads to which the platform gives the number of this anonymous one. */
  findByNumber(hidden: HandIn): readonly HandIn[] {
    return this.listNumberKeys(hidden)
      .flatMap(key => this.namedByNumber().get(key) ?? []).map(({handIn}) => handIn);
  }

  private listNumberKeys({submission, assignment}: HandIn): readonly string[] {
    const participant = platformNameIn(submission)?.number;
    const files = (this.membersByName().get(submission) ?? []).flatMap(({uploads = []}) => uploads);
    const numbers = participant !== undefined ? [participant]
      : files.flatMap(file => (HIDDEN_FILE.exec(file) ?? NAMED_FILE.exec(file))?.[1] ?? []);
    return assignment.flatMap(lab => [...new Set(numbers)].map(number => `${lab} ${number}`));
  }
}

function listByteKeys({digest, refused, assignment}: HandIn): readonly string[] {
  return assignment.map(lab => `${lab} ${digest} ${refused}`);
}
