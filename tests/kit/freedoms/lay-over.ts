/**
 * Makes subjects of freedoms: one alone, or as many as fit into the same files.
 *
 * Read next: ../alternatives/teams.ts; harness/tools/freedoms.ts, the table.
 */
import {createHash} from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../harness/host/folders.js';
import {root} from '../../../harness/host/register.js';
import {allLabs, needsOf} from '../../../harness/scenario/labs';
import type {Lab} from '../../../harness/scenario/labs';
import type {Subject} from '../../../harness/scenario/subject';
import {filesOfAlternative} from '../alternatives/all-alternatives';
import {editedText} from '../mutants/edited-text';
import {writeSharedFile} from '../../../harness/system/write-shared-file';
import type {Freedom} from './freedom';
import {freedoms as globalSnapshots} from './global-snapshots';
import {freedoms as mapReduce} from './mapreduce';
import {freedoms as paxos} from './paxos';
import {freedoms as rules} from './rules';
import {freedoms as service} from './service';
import {freedoms as shards} from './shards';
import {freedoms as states} from './states';
import {freedoms as timing} from './timing';

const reference = path.join(root, 'reference');

export function allFreedoms(): readonly Freedom[] {
  return [
    ...rules, ...timing, ...service, ...states, ...globalSnapshots, ...paxos, ...mapReduce,
    ...shards,
  ];
}

/** Whether a lab runs one of the files that a variant changes. */
export function isFor(lab: Lab, {of = '', edits}: Freedom): boolean {
  if (lab.number < Number.parseInt(`0${of}`, 10)) return false;
  const labs = [lab.number, ...needsOf(lab.number).labs];
  return allLabs().filter(({number}) => labs.includes(number))
    .some(({files}) => files.some(({file}) => file in edits));
}

/** @throws Error, one line, if an edit's text does not stand exactly once where it belongs. */
export function layOver(...freedoms: readonly Freedom[]): Subject {
  const texts = new Map<string, string>();
  for (const freedom of freedoms) edit(texts, freedom);
  const digest = createHash('sha1').update(freedoms.map(({id}) => id).join('+')).digest('hex');
  const folder = path.join(buildFolder, 'freedoms', digest.slice(0, 16));
  const overlay: Record<string, string> = {};
  for (const [file, text] of texts) {
    writeSharedFile(overlay[file] = path.join(folder, file), text);
  }
  return {name: 'skeleton', folder: reference, overlay};
}

/** Few groups that are laid over together: each freedom joins the first that has room for it. */
export function groupsOf(freedoms: readonly Freedom[]): readonly (readonly Freedom[])[] {
  const groups: {members: Freedom[]; texts: Map<string, string>}[] = [];
  for (const freedom of freedoms) {
    const joined = groups.some(group => {
      if (group.members.some(one => one.hides === freedom.id || freedom.hides === one.id)) {
        return false;
      }
      const texts = new Map(group.texts);
      try {
        edit(texts, freedom);
      } catch {
        return false;
      }
      group.texts = texts;
      group.members.push(freedom);
      return true;
    });
    if (joined) continue;
    const texts = new Map<string, string>();
    edit(texts, freedom);
    groups.push({members: [freedom], texts});
  }
  return groups.map(({members}) => members);
}

function edit(texts: Map<string, string>, {id, edits, of}: Freedom): void {
  if (of !== undefined) replaceFiles(texts, {id, of});
  for (const [file, changes] of Object.entries(edits)) {
    const text = texts.get(file) ?? fs.readFileSync(path.join(reference, file), 'utf8');
    texts.set(file, editedText(text, changes, `${id} does not fit ${file}`));
  }
}

/** An alternative takes the place of files that nothing has changed yet. */
function replaceFiles(
  texts: Map<string, string>, {id, of}: {readonly id: string; readonly of: string},
): void {
  for (const [file, source] of Object.entries(filesOfAlternative(of))) {
    if (texts.has(file)) throw new Error(`${id} needs ${file} as it is in ${of}`);
    texts.set(file, fs.readFileSync(source, 'utf8'));
  }
}
