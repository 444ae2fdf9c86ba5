/**
 * Copies package-lock.json to kit-lock.json, which packages of the kit carry.
 *
 * npm never packs a file with the name package-lock.json. An installed kit needs its text for the
 * students' copy and for autograders, which then have the versions that were tested.
 * npm runs this file as `prepare`: after `npm ci`, before `npm pack`, and for an installation from
 * git.
 * Promises: `npm pack` stops if an installed package is not the one of the lock, because the kit's
 * packages are part of the tarball.
 */
'use strict';
const fs = require('fs');
const path = require('path');

const root = path.resolve(__dirname, '../..');

/**
 * The first package in node_modules that differs from the lock, in words.
 * @param {{packages: Record<string, {version: string, dev?: true, optional?: true}>}} lock
 */
function differenceFrom(lock) {
  for (const [place, {version, dev, optional}] of Object.entries(lock.packages)) {
    if (place === '' || dev || optional) continue;
    const file = path.join(root, place, 'package.json');
    const found = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')).version : 'absent';
    if (found !== version) return `${place} is ${found}, and package-lock.json says ${version}`;
  }
  return undefined;
}

const text = fs.readFileSync(path.join(root, 'package-lock.json'), 'utf8');
fs.writeFileSync(path.join(root, 'kit-lock.json'), text);
const difference = process.env.npm_command === 'pack' ? differenceFrom(JSON.parse(text)) : undefined;
if (difference !== undefined) {
  process.stderr.write(`flotilla: ${difference}. Run "npm ci" first: a package holds them\n`);
  process.exitCode = 2;
}
