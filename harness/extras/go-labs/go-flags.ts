/**
 * Lets a command take its options as `go test` spells them, and pass other flags to the package.
 *
 * Read next: part.ts; go-test/test-flags.ts.
 */
import type {Command} from 'commander';

/** Go takes one dash or two, and the prefix that a compiled test needs. */
const FLAG = /^--?(?:test\.)?([A-Za-z][\w.-]*)(?:=(.*))?$/s;
const TRUE = /^(?:1|t|true)$/i;
const FALSE = /^(?:0|f|false)$/i;

export interface GoSpellings {
  /** These names of Go stand for options of the command, such as `{v: 'verbose'}`. */
  readonly optionsByGoName: Readonly<Record<string, string>>;
  /** If this is set, an unknown flag becomes one of the command's arguments. */
  readonly passesOthers?: true;
}

export function acceptGoFlags(command: Command, spellings: GoSpellings): void {
  const parseOptions = command.parseOptions.bind(command);
  command.parseOptions = words => parseOptions(translate(words, command, spellings));
}

function translate(
  typed: readonly string[], command: Command, {optionsByGoName, passesOthers}: GoSpellings,
): string[] {
  const left = [...typed];
  const own: string[] = [];
  const others: string[] = [];
  while (left.length > 0) {
    const word = left.shift()!;
    if (passesOthers && ['--', '-args', '--args'].includes(word)) {
      others.push(...left.splice(0));
      break;
    }
    const [, name = '', value] = FLAG.exec(word) ?? [];
    if (name === 'h' || name === 'help') return ['--help'];
    const long = `--${Object.hasOwn(optionsByGoName, name) ? optionsByGoName[name] : name}`;
    const option = command.options.find(candidate => candidate.long === long);
    if (option === undefined) (passesOthers ? others : own).push(word);
    else if (option.required) own.push(long, ...value === undefined ? left.splice(0, 1) : [value]);
    else if (value === undefined || TRUE.test(value)) own.push(long);
    else if (!FALSE.test(value)) command.error(`${word} takes true or false`);
  }
  return others.length === 0 ? own : [...own, '--', ...others];
}
