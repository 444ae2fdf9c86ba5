/**
 * The code with which staff confirm an item of a file for upload.
 *
 * Read next: commands/items/gradebook-items.ts; points/confirmations.ts.
 */
import type {ClassGrades} from '../../points/class-grades';
import {findOpen} from '../../points/confirmations';
import type {Confirmable} from '../../points/confirmations';
import {listSubmissions, namedLabs} from './item';
import type {Item} from './item';
import {findTeam} from './make';

/** Returns undefined once staff have confirmed the item. */
export function findUploadCode(item: Item, grades: ClassGrades): Confirmable | undefined {
  const {confirmsAs: kind = 'upload', facts = []} = item;
  const labs = item.isConfirmedWithoutLabs === true ? [] : namedLabs(item.labs);
  const team = listSubmissions(item).flatMap(submission => findTeam({submission, labs}, grades));
  return findOpen({kind, people: [...new Set(team)], lab: labs[0], facts: [labs, facts]}, grades);
}
