/**
 * Finishes an update of a students' copy after its zip was unpacked over the copy.
 *
 * Unpacking overwrites files and removes none. So the zip holds the files of `skeleton/` in a
 * folder of their own, with a list of the files that releases have dropped.
 * Promises: no file of `skeleton/` is overwritten, and no file that a student changed is removed.
 * This file is JavaScript because it runs before the kit's packages are looked for.
 * Read next: handout/copy-zip.ts, which writes such a zip.
 */
'use strict';
const crypto = require('node:crypto');
const fs = require('node:fs');
const path = require('node:path');
const {removeFolder} = require('../system/remove-folder.js');

const PENDING_FOLDER = 'pending-update';
/** The file maps each dropped path to git's ids of the texts that it has had. */
const DROPPED_FILE = 'dropped.json';

/**
 * Returns lines for the student. There are none if no update is waiting.
 * @param {string} root
 */
function finishUpdate(root) {
  const pending = path.join(root, PENDING_FOLDER);
  if (!fs.existsSync(path.join(pending, DROPPED_FILE))) return [];
  const dropped = JSON.parse(fs.readFileSync(path.join(pending, DROPPED_FILE), 'utf8'));
  const added = fs.existsSync(path.join(pending, 'skeleton'))
    ? addMissingFiles(pending, root, 'skeleton') : [];
  const edited = Object.keys(dropped).filter(file => !removeIfReleased(root, file, dropped[file]));
  removeFolder(pending);
  return [
    `The update is finished. ${added.length === 0 ? 'No file is new in skeleton/.'
      : `New: ${added.join(', ')}`}`,
    ...edited.map(file => `${file} is no longer part of the kit. It stays because you changed it.`),
  ];
}

/**
 * @param {string} from
 * @param {string} to
 * @param {string} folder
 * @returns {string[]}
 */
function addMissingFiles(from, to, folder) {
  fs.mkdirSync(path.join(to, folder), {recursive: true});
  return fs.readdirSync(path.join(from, folder)).flatMap(entry => {
    const name = `${folder}/${entry}`;
    if (fs.lstatSync(path.join(from, name)).isDirectory()) return addMissingFiles(from, to, name);
    if (fs.existsSync(path.join(to, name))) return [];
    fs.copyFileSync(path.join(from, name), path.join(to, name), fs.constants.COPYFILE_EXCL);
    return [name];
  });
}

/**
 * Returns false if the file is there with a text that no release had.
 * @param {string} root
 * @param {string} file
 * @param {readonly string[]} ids
 */
function removeIfReleased(root, file, ids) {
  const place = path.join(root, file);
  if (!fs.existsSync(place) || !fs.statSync(place).isFile()) return true;
  const text = fs.readFileSync(place, 'latin1');
  const texts = [text, text.replace(/\r\n/g, '\n')];
  if (!texts.some(one => ids.includes(gitId(one)))) return false;
  removeFolder(place);
  for (let at = path.dirname(place); fs.readdirSync(at).length === 0; at = path.dirname(at)) {
    fs.rmdirSync(at);
  }
  return true;
}

/** @param {string} text */
function gitId(text) {
  return crypto.createHash('sha1').update(`blob ${text.length}\0${text}`, 'latin1').digest('hex');
}

module.exports = {DROPPED_FILE, finishUpdate, gitId, PENDING_FOLDER};
