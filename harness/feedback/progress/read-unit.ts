/**
 * Makes the unit of one lab or part from its page.
 *
 * Read next: units.ts.
 */
import {fileSystem, path, root} from '../../host/surroundings';
import type {NamedLab} from '../../scenario/labs';
import {unitsOf} from './units';
import type {Unit} from './units';

export function readUnit({lab, part}: NamedLab): Unit {
  const units = unitsOf([lab], page => {
    const file = path.join(root, page);
    return fileSystem.exists(file) ? fileSystem.readText(file) : '';
  });
  return units.find(unit => unit.part?.letter === part?.letter) ?? units[0]!;
}
