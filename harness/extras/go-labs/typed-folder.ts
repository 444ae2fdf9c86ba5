/** Resolves a folder that a person has typed. */
import os from 'node:os';
import path from 'node:path';

export function resolveTypedFolder(typed: string): string {
  // Windows' shells leave the tilde as it is.
  const expanded = typed.replace(/^~(?=$|[/\\])/, () => os.homedir());
  return path.resolve(process.env['INIT_CWD'] ?? '', expanded);
}
