/**
 * Finds the owners of a list's lines as kits up to 0.7.0 did, so that stored totals stand.
 *
 * A student's id meant her whole group there. Only a line such as 'team1 / s17' was one member's.
 * Read next: line-owners.ts, which has today's rule.
 */
import {CERTAIN} from '../people/student-index';
import type {StudentIndex} from '../people/student-index';
import {chooseReading, findMember, findRows} from './line-owners';
import type {OwnedLine, Owner} from './line-owners';
import type {ExtraPolicy} from './policy';
import type {Named} from './student-rules';

export function findFormerOwners(
  index: StudentIndex<Named>, {lines = [], followsOwners}: ExtraPolicy,
): readonly OwnedLine[] {
  const found = lines.map(line => ({line, owners: findOwners(index, line.names)}));
  return followsOwners === true ? keepOwnResultsApart(index, found) : found;
}

function findOwners(index: StudentIndex<Named>, names: readonly string[]): readonly Owner[] {
  const member = findMember(index, names);
  if (member !== undefined) return [member];
  const readings = names.map(name => ({name, owners: findRows(index, name)}))
    .filter(({owners}) => owners.length > 0);
  return chooseReading(readings)?.owners ?? [];
}

/** A line with one student's id does not reach former partners who have a result of their own. */
function keepOwnResultsApart(
  index: StudentIndex<Named>, owned: readonly OwnedLine[],
): readonly OwnedLine[] {
  const named = owned.map(({line, owners}): Owner | undefined => {
    if (owners.length === 1) return owners[0];
    return line.names.flatMap(name => index.findOne(name, CERTAIN) ?? [])
      .find(row => owners.includes(row));
  });
  return owned.map(({line, owners}, position) => {
    const own = named[position];
    if (own === undefined) return {line, owners};
    return {line, owners: owners.filter(owner => owner === own || !named.includes(owner))};
  });
}
