/**
 * Reads a platform's name of a student again, with all that the journal knows of its assignment.
 *
 * A download of one student cannot show that 'Teilnehmer' is no name, where a repository's prefix
 * ends, or which of Brightspace's numbers is hers. Kits before 0.11.0 guessed, and their lines are
 * corrected here too.
 * Promises: pure. The answer depends on the names that were seen, and not on their downloads.
 * Read next: recorded-names.ts; sightings.ts, which asks.
 */
import {computedOnce} from '../../system/computed-once';
import {findStudentPlace, listNumbered} from '../../grade/intake/platforms/brightspace-numbers';
import type {Numbered} from '../../grade/intake/platforms/brightspace-numbers';
import {repositoryPrefix} from '../../grade/intake/platforms/labels';
import {NO_RECORDS} from '../../grade/intake/platforms/platform';
import type {RecordedName} from '../../grade/intake/platforms/platform';
import type {PlatformName} from '../../grade/intake/submission';
import type {HandIns} from '../journal/hand-ins';
import type {Anonymity} from './anonymity';
import {groupNamesByLab} from './recorded-names';

interface SettledEntry extends Numbered {
  readonly student: string;
}

export class SettledNames {
  private readonly assignments = computedOnce(() => [...groupNamesByLab(this.handIns).values()]);
  /** Each entry is there under both of its numbers. */
  private readonly entriesByNumber = computedOnce(() => {
    const entries = this.assignments().flatMap(names => this.settleNumbers(names));
    return new Map([0, 1].flatMap(place =>
      [...Map.groupBy(entries, ({numbers}) => numbers[place])]));
  });
  private readonly prefixByRepository = computedOnce(() =>
    new Map(this.assignments().flatMap(listPrefixes)));

  constructor(
    private readonly handIns: Pick<HandIns, 'runs' | 'all'>, private readonly anonymity: Anonymity,
  ) {}

  /** Returns the same object if there is nothing to correct. */
  settle(stated: PlatformName, submission: string): PlatformName {
    if (stated.platform === 'clones') return this.withoutPrefix(stated, submission);
    if (stated.platform === 'brightspace') return this.withStudentNumber(stated);
    if (stated.platform !== 'moodle' || !this.anonymity.isHiddenName(stated.name)) return stated;
    const {name: _hidden, ...nameless} = stated;
    return nameless;
  }

  private withoutPrefix(stated: PlatformName, submission: string): PlatformName {
    if (stated.name !== submission) return stated;
    const prefix = this.prefixByRepository().get(submission) ?? '';
    return prefix === '' ? stated : {...stated, name: submission.slice(prefix.length)};
  }

  private withStudentNumber(stated: PlatformName): PlatformName {
    const {number, ...numberless} = stated;
    if (stated.numbers !== undefined && number !== undefined) return stated;
    const entries = this.entriesByNumber().get(number ?? stated.numbers?.[1]) ?? [];
    if (stated.numbers !== undefined) {
      const same = entries.find(({numbers}) => String(numbers) === String(stated.numbers));
      return same === undefined ? stated : {...stated, number: same.student};
    }
    // An older kit may have taken the assignment's number for the student's.
    const ofAssignment = entries.filter(({student}) => student !== number);
    if (ofAssignment.length === 0) return stated;
    const own = ofAssignment.filter(({who}) => who === stated.name).map(({student}) => student);
    return new Set(own).size === 1 ? {...stated, number: own[0]!} : numberless;
  }

  private settleNumbers(names: readonly RecordedName[]): readonly SettledEntry[] {
    const entries = listNumbered(names);
    if (entries.length === 0) return [];
    const {place} = findStudentPlace(entries, () => [[], ...this.assignments()]);
    if (place === undefined) return [];
    return entries.map(entry => ({...entry, student: entry.numbers[place]}));
  }
}

function listPrefixes(names: readonly RecordedName[]): readonly (readonly [string, string])[] {
  const clones = names.filter(({platformName}) => platformName.platform === 'clones');
  const repositories = [...new Set(clones.map(({submission}) => submission))];
  const prefix = repositoryPrefix(repositories, {...NO_RECORDS, listNames: () => [clones]});
  return prefix === '' ? [] : repositories.map(repository => [repository, prefix]);
}
