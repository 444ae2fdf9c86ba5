/** Lists the names that a runtime really has, for comparison with what a box is given. */
import {BOX_GLOBALS, LANGUAGE_GLOBALS} from '../../../harness/host/globals/allow-list';

const OWNERS = [...LANGUAGE_GLOBALS, ...BOX_GLOBALS.filter(name => /^[A-Z]/.test(name))];

/**
 * This expression lists the members of the language's objects where it runs, as 'Math.abs' or
 * 'Set.prototype.add'. `Error.prepareStackTrace` is left out, because a runtime's hooks set it.
 */
export const LANGUAGE_MEMBERS = `Object.entries({${OWNERS.map(name => `${name}: ${name}`).join()}})
  .flatMap(([name, owner]) => [[name, owner], [name + '.prototype', owner?.prototype]])
  .flatMap(([path, owner]) => {
    const names = [];
    const ends = [null, Object.prototype, Function.prototype];
    let at = Object(owner);
    for (; at === owner || !ends.includes(at); at = Object.getPrototypeOf(at)) {
      names.push(...Object.getOwnPropertyNames(at).map(name => path + '.' + name));
    }
    return names;
  })
  .filter(path => !/\\.(prepareStackTrace|arguments|caller)$/.test(path)).sort()`;

/** Lists the members of a module or a global on this Node.js. @param owner such as 'util.types'. */
export function listRealMembers(owner: string): readonly string[] {
  const [first = '', ...others] = owner.split('.');
  const outer = (Reflect.get(globalThis, first) ?? process.getBuiltinModule(first)) as object;
  const real = others.reduce((object, key) => Reflect.get(object, key) as object, outer);
  const names = new Set(Object.getOwnPropertyNames(real));
  for (const name in real) names.add(name);
  return [...names].filter(name => !['length', 'name', 'prototype'].includes(name));
}
