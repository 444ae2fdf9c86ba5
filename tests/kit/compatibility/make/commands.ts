/**
 * Writes down what the commands of a release take, how some end, and what its npm scripts call.
 *
 * Read next: ../command-words.long.spec.ts.
 */
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import {root} from '../../../../harness/host/register.js';
import {EXIT_LINES, PARSER_LINES, makeFolderForLines} from '../exit-lines';
import {commandNames, commandOfLine, linesFor, programIn, scriptsIn, takenFrom} from
  '../taken-lines';
import type {TakenLine} from '../taken-lines';
import type {Release} from './release';

export function writeCommands(release: Release, file: string): void {
  const lines = linesFor(programIn(release.folder))
    .map(line => `  ${JSON.stringify(take(release, line))}`);
  const scripts = JSON.stringify(scriptsIn(release.folder), undefined, 1);
  const codes = recordExitCodes(release);
  fs.writeFileSync(file, `{"scripts": ${scripts},\n` +
    `"exitCodes": ${JSON.stringify(codes, undefined, 1)},\n` +
    `"lines": [\n${lines.join(',\n')}\n]}\n`);
}

/** A line gives its option twice. If the release refuses that, the option is given once. */
function take({folder}: Release, line: string): TakenLine {
  try {
    return takenFrom(programIn(folder), line);
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'WrongUse') throw error;
    return takenFrom(programIn(folder), line.replace(/ \S+ two$/, ''));
  }
}

function recordExitCodes(release: Release): Record<string, number | null> {
  const formerNames = commandNames(programIn(release.folder));
  const todaysNames = commandNames(programIn(root));
  const known = EXIT_LINES.filter(line => formerNames.includes(commandOfLine(line, todaysNames)));
  const cwd = makeFolderForLines(release.folder);
  const codesByLine: Record<string, number | null> = {};
  for (const line of [...PARSER_LINES, ...known]) {
    const words = [release.at('harness/cli/flotilla.js'), ...line.split(' ')];
    const {status, stderr} = spawnSync(process.execPath, words, {cwd, encoding: 'utf8'});
    // A later release may add the option that this one refuses.
    if (stderr.includes('unknown option') && !PARSER_LINES.includes(line)) continue;
    codesByLine[line] = status;
  }
  fs.rmSync(cwd, {recursive: true, force: true});
  return codesByLine;
}
