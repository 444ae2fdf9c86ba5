/**
 * Collects the commands of all parts that this copy of the kit has, and lists them in the help.
 *
 * Promises: `--help` fits one screen, and `help --all` has every command. Only the text is
 * shortened: no command is hidden, so a misspelt one is still suggested.
 * Read next: parts/declaration.ts; lab-commands.ts.
 */
import type {Command, Help} from 'commander';
import type {Audience} from '../parts/declaration';
import {wrap} from '../world/text-layout';
import {addLabCommands} from './lab-commands';

const HEADINGS: Readonly<Record<Audience, string>> = {
  students: 'For students:', instructors: 'For instructors:', makers: 'For maintainers:',
};

/** `--help` shows these in this order, if the copy has them. */
const FIRST_COMMANDS = [
  'learn', 'test', 'status', 'replay', 'play', 'hand-in', 'grade', 'handout', 'course',
];

const WIDTH = 80;

interface Row {
  readonly heading: string;
  readonly name: string;
  readonly description: string;
}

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
  // These come last, because commands would inherit the heading and the format.
  program.commandsGroup(HEADINGS.students)
    .helpCommand('help [command]', 'show a command\'s options');
  program.configureHelp({formatHelp: writeProgramHelp});
}

/** Commander's `help` would take `--all` for the name of a command. Its `--help` ignores it. */
export function translateHelpAll(words: readonly string[]): readonly string[] {
  return words[0] === 'help' && words[1] === '--all' ? ['--help', '--all'] : words;
}

function writeProgramHelp(program: Command, help: Help): string {
  const wantsAll = program.args.includes('--all');
  const all = help.visibleCommands(program).flatMap(command => listRows(command, help));
  const first = FIRST_COMMANDS.flatMap(name => all.filter(row => row.name === name));
  const lines = [
    `Usage: ${program.name()} <command> [options]`,
    '',
    program.description(),
    ...layOutByAudience(wantsAll ? all : first),
    '',
    'The kit\'s version:    npx flotilla --version',
    'A command\'s options:  npx flotilla <command> --help',
  ];
  if (!wantsAll) lines.push('All commands:         npx flotilla help --all');
  return `${lines.join('\n')}\n`;
}

/** Lists a command and its subcommands, such as `course new`. */
function listRows(command: Command, help: Help): readonly Row[] {
  const heading = command.helpGroup();
  const own = {heading, name: command.name(), description: help.subcommandDescription(command)};
  const below = help.visibleCommands(command)
    .filter(subcommand => subcommand.name() !== 'help')
    .flatMap(subcommand => listRows(subcommand, help))
    .map(row => ({...row, heading, name: `${own.name} ${row.name}`}));
  return [own, ...below];
}

function layOutByAudience(rows: readonly Row[]): readonly string[] {
  const indent = Math.max(...rows.map(({name}) => `  ${name}  `.length));
  const lines: string[] = [];
  for (const heading of Object.values(HEADINGS)) {
    const group = rows.filter(row => row.heading === heading);
    if (group.length > 0) lines.push('', heading);
    for (const {name, description} of group) {
      const [firstLine, ...laterLines] = wrap(description, WIDTH - indent);
      lines.push(`  ${name}`.padEnd(indent) + firstLine);
      lines.push(...laterLines.map(line => ' '.repeat(indent) + line));
    }
  }
  return lines;
}
