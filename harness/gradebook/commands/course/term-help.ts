/**
 * Arranges `course --help` so that it leads with the commands and flags that a term needs.
 *
 * Promises: only the help changes. A new course command or flag is rare until it is listed here.
 * Read next: course-folder-commands.ts; docs/first-term.md, which teaches the same commands.
 */
import {Help} from 'commander';
import type {Command, Option} from 'commander';
import {manualPage} from '../../../cli/manual-page';

/** The commands are in the order in which a term needs them. */
const FLAGS_BY_TERM_COMMAND: ReadonlyMap<string, readonly string[]> = new Map([
  ['new', ['--zone', '--students', '--due', '--policy']],
  ['edit', []],
  ['release', []],
  ['grade', ['--at', '--roster', '--dry-run']],
  ['status', []],
  ['confirm', []],
  ['replay', []],
  ['open', []],
  ['sheet', ['--section']],
  ['mark', []],
  ['upload', ['--dry-run']],
  ['extend', []],
  ['excuse', []],
  ['adjust', []],
  ['withdraw', []],
  ['undo', []],
  ['regrade', ['--student', '--dry-run']],
  ['report', ['--moodle']],
]);

const TERM_HEADING = `To run a semester (${manualPage('first-term.md')}):`;
const RARE_HEADING = 'Rarely needed:';

export function leadHelpWithTerm(program: Command): void {
  const course = program.commands.find(command => command.name() === 'course')!;
  const termCommands = [...FLAGS_BY_TERM_COMMAND.keys()]
    .flatMap(name => course.commands.filter(command => command.name() === name));
  for (const command of termCommands) setRareFlagsApart(command);
  for (const command of course.commands) command.helpGroup(RARE_HEADING);
  course.commandsGroup(RARE_HEADING).helpCommand('help [command]', 'show a command\'s options');
  course.configureHelp({
    groupItems: groupingWithLead(course, new Map([[TERM_HEADING, termCommands]])),
  });
}

function setRareFlagsApart(command: Command): void {
  const usual = ['--course', ...FLAGS_BY_TERM_COMMAND.get(command.name())!];
  for (const option of command.options) {
    if (!usual.includes(option.long!)) option.helpGroup(RARE_HEADING);
  }
  command.configureHelp({
    groupItems: (all, visible, getGroup) =>
      new Map([['Options:', []], ...new Help().groupItems(all, visible, getGroup)]),
  });
}

/** Commander groups options with the same function, and those stay as they are. */
function groupingWithLead(
  parent: Command, lead: ReadonlyMap<string, Command[]>,
): Help['groupItems'] {
  const placed = new Set<Command | Option>([...lead.values()].flat());
  return (all, visible, getGroup) => {
    const groups = new Help().groupItems(all, visible.filter(item => !placed.has(item)), getGroup);
    if (!Object.is(all, parent.commands)) return groups;
    return new Map([...lead as ReadonlyMap<string, typeof all>, ...groups]);
  };
}
