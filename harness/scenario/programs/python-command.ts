/** Finds the command that starts Python on this system. */
import fs from 'node:fs';
import path from 'node:path';
import type {Words} from './command-line';

/** On Windows, python3 is missing or only opens the app store. Python is py or python there. */
export function onThisSystem(words: Words): Words {
  const [first, ...rest] = words;
  if (process.platform !== 'win32' || first !== 'python3') return words;
  const hasLauncher = (process.env['PATH'] ?? '').split(path.delimiter)
    .some(folder => fs.existsSync(path.join(folder, 'py.exe')));
  return hasLauncher ? ['py', '-3', ...rest] : ['python', ...rest];
}
