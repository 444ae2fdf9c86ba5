/**
 * Collects the commands of all parts that this copy of the kit has.
 *
 * Read next: parts/declaration.ts; lab-commands.ts.
 */
import type {Command} from 'commander';
import type {Audience} from '../parts/declaration';
import {addLabCommands} from './lab-commands';

const HEADINGS: Readonly<Record<Audience, string>> = {
  students: 'For students:', instructors: 'For instructors:', makers: 'For maintainers:',
};

/**
 * @param named the command that is about to run. Students wait for the course's commands after each
 * edit, so these start without loading the other parts, and no other part may add options to them.
 */
export function addCommands(program: Command, named?: string): void {
  program.commandsGroup(HEADINGS.students);
  addLabCommands(program);
  if (program.commands.some(command => command.name() === named)) return;
  const {allParts} = require('../parts/all-parts') as typeof import('../parts/all-parts');
  for (const part of allParts().filter(({name}) => name !== 'labs')) {
    program.commandsGroup(HEADINGS[part.audience]);
    part.addCommands?.(program);
  }
  // This comes last, because commands with subcommands would inherit its heading.
  program.commandsGroup(HEADINGS.students)
    .helpCommand('help [command]', 'show a command\'s options');
}
