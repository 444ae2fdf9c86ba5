/**
 * Collects the commands of all parts that this copy of the kit has.
 *
 * Read next: parts/declaration.ts; course-commands.ts.
 */
import type {Command} from 'commander';
import {allParts} from '../parts/all-parts';
import type {Audience} from '../parts/declaration';

const HEADINGS: Readonly<Record<Audience, string>> = {
  students: 'For students:', instructors: 'For instructors:', makers: 'For makers of the kit:',
};

export function addCommands(program: Command): void {
  program.commandsGroup(HEADINGS.students)
    .helpCommand('help [command]', 'show a command\'s options');
  for (const part of allParts()) {
    program.commandsGroup(HEADINGS[part.audience]);
    part.addCommands?.(program);
  }
}
