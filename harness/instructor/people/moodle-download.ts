/**
 * Recognizes a download from Moodle, so that remedies can name its worksheet before a roster.
 *
 * Moodle's names have no id, and its loose files have the time of the download. The worksheet has
 * both facts, and nobody has to type it.
 * Read next: who-is-who.ts; reports/formats/moodle-rows.ts.
 */
import type {People} from './people';

export const GIVE_WORKSHEET = 'Moodle\'s grading worksheet with --moodle';

export function hasMoodleName(names: readonly string[]): boolean {
  return names.some(name => name.includes('_assignsubmission'));
}

export function hasMoodleDownload({owners}: Pick<People, 'owners'>): boolean {
  return hasMoodleName([...owners.keys()].map(({submission}) => submission));
}

/** Names the options that can say whose submissions these are. */
export function listOwnerOptions(people: Pick<People, 'owners'>): string {
  return hasMoodleDownload(people) ? '--moodle or --roster' : '--roster';
}
