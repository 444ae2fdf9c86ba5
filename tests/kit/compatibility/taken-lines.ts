/**
 * What the commands take from a line of words, without running any of them.
 *
 * Promises: a line for every option and every place for an argument, found in the definitions of a
 * release's own program.
 * Read next: command-words.long.spec.ts.
 */
import fs from 'node:fs';
import {createRequire} from 'node:module';
import path from 'node:path';
import type {Command, Option} from 'commander';
import {fixture} from './fixtures';
import type {Value, ValueRecord} from './kept-fields';

/** How a command was called, and what it was given. */
export interface TakenLine extends ValueRecord {
  readonly line: string;
  readonly command: string;
  readonly arguments: readonly Value[];
  readonly options: ValueRecord;
}

/** What is kept of a release's commands. */
interface KeptCommands {
  readonly scripts: Readonly<Record<string, string>>;
  readonly exitCodes: Readonly<Record<string, number>>;
  readonly lines: readonly TakenLine[];
}

export function keptCommands(release: string): KeptCommands {
  return JSON.parse(fs.readFileSync(fixture(release, 'commands.json'), 'utf8')) as KeptCommands;
}

/** The program of a checkout of the kit. Each line needs a new one: commander keeps values. */
export function programIn(kit: string): Command {
  const from = createRequire(path.join(kit, 'harness/cli/commands.ts'));
  const commander = from('commander') as typeof import('commander');
  const {addCommands} = from('./commands') as {addCommands(program: Command): void};
  const program = new commander.Command('flotilla')
    .exitOverride().configureOutput({writeErr: () => undefined});
  addCommands(program);
  return program;
}

/** @throws CommanderError if the line is refused. */
export function takenFrom(program: Command, line: string): TakenLine {
  const taken: TakenLine[] = [];
  for (const {command, words} of commandsBelow(program, [])) {
    command.action((...given: unknown[]) => {
      // Behind the arguments commander passes the options, and the command itself.
      const [options] = given.splice(-2);
      taken.push(JSON.parse(JSON.stringify({
        line, command: words.join(' '), arguments: given, options,
      })) as TakenLine);
    });
  }
  program.parse(line.split(' '), {from: 'user'});
  if (taken[0] === undefined) throw new Error(`no command runs for: ${line}`);
  return taken[0];
}

/** Lines that use every command, every option and every argument of a program. */
export function linesFor(program: Command): readonly string[] {
  const lines = commandsBelow(program, []).flatMap(({command, words}) => {
    const {options, registeredArguments: places} = command;
    const needed = places.filter(({required}) => required).map(place => place.name());
    const all = places.flatMap(place =>
      (place.variadic ? [place.name(), 'another'] : [place.name()]));
    const must = options.filter(({mandatory}) => mandatory)
      .flatMap(option => given(option, option.long ?? '', 'needed'));
    const eachTwice = options.flatMap(option => [option.short, option.long]
      .filter(flag => flag !== undefined)
      .map(flag => [...given(option, flag, 'one'), ...given(option, flag, 'two')]));
    return [
      [...words, ...needed, ...must], [...words, ...all, ...must],
      ...eachTwice.map(twice => [...words, ...needed, ...must, ...twice]),
    ].map(line => line.join(' '));
  });
  return [...new Set(lines)];
}

function given({required, optional}: Option, flag: string, value: string): readonly string[] {
  return required || optional ? [flag, value] : [flag];
}

interface NamedCommand {
  readonly command: Command;
  /** Its name, behind those of the commands it belongs to. */
  readonly words: readonly string[];
}

export function commandsBelow(program: Command, above: readonly string[]): readonly NamedCommand[] {
  return program.commands.flatMap(command => {
    const words = [...above, command.name()];
    return [{command, words}, ...commandsBelow(command, words)];
  });
}

export function commandNames(program: Command): readonly string[] {
  return commandsBelow(program, []).map(({words}) => words.join(' '));
}

/** A subcommand is listed after its parent, so the last name that fits is the longest. */
export function commandOfLine(line: string, names: readonly string[]): string {
  return names.findLast(name => `${line} `.startsWith(`${name} `)) ?? '';
}

/** What the scripts of package.json give to the program, by the script's name. */
export function scriptsIn(kit: string): Readonly<Record<string, string>> {
  const text = fs.readFileSync(path.join(kit, 'package.json'), 'utf8');
  const {scripts} = JSON.parse(text) as {scripts: Record<string, string>};
  return Object.fromEntries(Object.entries(scripts).map(([name, script]) =>
    [name, /flotilla\.js (.*)$/.exec(script)?.[1] ?? '']));
}
