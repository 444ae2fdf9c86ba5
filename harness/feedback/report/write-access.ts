/**
 * Tells a person how to get back the kit's own folders, which one run with sudo can take away.
 *
 * Read next: output.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder, userFolder} from '../../host/folders.js';
import {readFolder} from '../../system/folder-entries';
import {mayWrite} from '../../system/may-write';
import {shellWord} from '../../system/shell-option';

const OWN_FOLDERS = [buildFolder, path.join(userFolder, 'traces')];

/** Undefined if this user may write to all of build/ and traces/. The last line is a command. */
export function adviseOnAccess(): readonly string[] | undefined {
  const locked = OWN_FOLDERS.filter(isLocked);
  if (locked.length === 0) return undefined;
  const names = locked.map(folder => path.relative('.', folder) || '.');
  const needed = `You need write access to ${names.map(name => `${name}/`).join(' and ')}.`;
  // The folder above is not the kit's own, so no command may change its owner.
  if (!locked.every(fs.existsSync)) return [`${needed} Work in a folder that belongs to you.`];
  return [
    `${needed} If you have used sudo here, get it back with:`,
    `  sudo chown -R "$USER" ${names.map(shellWord).join(' ')}`,
  ];
}

export function isInOwnFolder(file: string): boolean {
  return OWN_FOLDERS.some(folder => (file + path.sep).startsWith(folder + path.sep));
}

function isLocked(folder: string): boolean {
  if (!mayWrite(folder)) return true;
  if (!fs.statSync(folder, {throwIfNoEntry: false})?.isDirectory()) return false;
  return readFolder(folder).some(entry => {
    const inner = path.join(folder, entry.name);
    return entry.isDirectory() ? isLocked(inner) : !mayWrite(inner);
  });
}
