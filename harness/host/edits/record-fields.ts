/**
 * Finds the fields of a student's plain records that nothing ever fills, or ever reads.
 *
 * A record is an object literal whose fields the file changes later, such as the state of a peer.
 * Promises: it knows no types, so fields are matched by name. In doubt a field is in order.
 * Read next: class-members.ts, which does the same for the fields of a class.
 */
import type {AnyNode, Property} from 'acorn';
import {
  READING_MEMBERS, fieldsOnFilledPaths, isBlank, isEmptyCollection, mainName,
} from '../function-facts';
import type {ParsedFile} from './parsed-file';

export function unfilledRecordFields(file: ParsedFile): readonly string[] {
  const filled = fieldsOnFilledPaths(file.nodes);
  const properties = file.nodes.filter(node => node.type === 'Property');
  // Another file may fill a record that is returned.
  const isRecord = (literal: AnyNode): boolean => literal.type === 'ObjectExpression' &&
    file.parentOf(literal).type !== 'ReturnStatement' &&
    literal.properties.some(one => one.type === 'Property' && filled.has(mainName(one.key)));
  const isOnlyProperty = ({key}: Pick<Property, 'key'>): boolean =>
    properties.filter(other => mainName(other.key) === mainName(key)).length === 1;
  return properties.filter(one => isRecord(file.parentOf(one)) && isOnlyProperty(one))
    .filter(({key, value}) => !filled.has(mainName(key)) && staysEmpty(mainName(key), value, file))
    .map(({key}) => mainName(key));
}

/** Only a record in a map counts. If more of its fields are unread, it is used as a whole. */
export function unreadRecordFields(file: ParsedFile): readonly string[] {
  const readNames = new Set(file.nodes.flatMap(node => (
    node.type === 'MemberExpression' ? [mainName(node)]
      : node.type === 'Property' && file.parentOf(node).type === 'ObjectPattern'
        ? [mainName(node.key)] : [])));
  const unread = file.nodes.filter(node => node.type === 'ObjectExpression')
    .filter(literal => /^this\.\w+\.set\(/.test(file.source(file.parentOf(literal))))
    .filter(({properties}) => properties.length > 1)
    .map(({properties}) => properties.filter(one => one.type === 'Property')
      .map(({key}) => mainName(key)).filter(name => !readNames.has(name)));
  return [...new Set(unread.filter(names => names.length === 1).flat())];
}

function staysEmpty(field: string, first: AnyNode, file: ParsedFile): boolean {
  const uses = file.nodes.filter(one => one.type === 'MemberExpression' && !one.computed &&
    mainName(one) === field);
  if (uses.length === 0) return false;
  if (isEmptyCollection(first)) return uses.every(one => leavesEmpty(one, file));
  return isBlank(first) || /^-(?:1|Infinity)$/.test(file.source(first));
}

/** A collection that gets another name, or is passed on, may be filled there. */
export function leavesEmpty(collection: AnyNode, file: ParsedFile): boolean {
  const user = file.parentOf(collection);
  if (user.type === 'AssignmentExpression') return user.left === collection;
  return user.type === 'MemberExpression' ? READING_MEMBERS.test(mainName(user))
    : user.type === 'SpreadElement' || user.type === 'ForOfStatement';
}
