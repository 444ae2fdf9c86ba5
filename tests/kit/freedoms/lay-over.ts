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
import {writeSharedFile} from '../../../harness/system/cache-file.js';
import type {Freedom} from './freedom';
import {freedoms as globalSnapshots} from './global-snapshots';
import {freedoms as mapReduce} from './mapreduce';
import {freedoms as memberChanges} from './member-changes';
import {freedoms as memberQuorums} from './member-quorums';
import {freedoms as offeredRules} from './offered-rules';
import {freedoms as offeredService} from './offered-service';
import {freedoms as offeredTiming} from './offered-timing';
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
    ...shards, ...memberQuorums, ...memberChanges, ...offeredRules, ...offeredTiming,
    ...offeredService,
  ];
}

/** Whether a lab runs one of the files that a variant changes. */
export function isFor(lab: Lab, {takenOutIn, edits}: Freedom): boolean {
  if (lab.number === takenOutIn) return false;
  const {labs: needed, mayUse = []} = needsOf(lab.number);
  const labs = [lab.number, ...needed, ...mayUse];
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
  const groups: Group[] = [];
  for (const freedom of freedoms) {
    if (!groups.some(group => group.tryToAdd(freedom))) groups.push(new Group(freedom));
  }
  return groups.map(({members}) => members);
}

/** Groups in which any two freedoms meet that can be in one server. Each is as full as it gets. */
export function groupsWithAllPairs(freedoms: readonly Freedom[]): readonly (readonly Freedom[])[] {
  let apart = freedoms.flatMap(one => freedoms.filter(other => new Group(one).tryToAdd(other))
    .map(other => [one, other] as const));
  const groups = groupsOf(freedoms).filter(group => group.length === 1);
  while (apart.length > 0) {
    const group = new Group(apart[0]![0]);
    for (const freedom of [...apart.flat(), ...freedoms]) group.tryToAdd(freedom);
    groups.push(group.members);
    apart = apart.filter(pair => !pair.every(one => group.members.includes(one)));
  }
  const isInLarger = (one: Freedom): boolean =>
    groups.some(group => group.length > 1 && group.includes(one));
  return groups.filter(group => group.length > 1 || !isInLarger(group[0]!));
}

class Group {
  readonly members: Freedom[] = [];
  private texts = new Map<string, string>();
  private readonly tried = new Set<Freedom>();

  constructor(first: Freedom) {
    edit(this.texts, first);
    this.members.push(first);
    this.tried.add(first);
  }

  /** Adds a freedom if its edits fit, and no member hides or excludes it. */
  tryToAdd(freedom: Freedom): boolean {
    if (this.tried.has(freedom)) return false;
    this.tried.add(freedom);
    if (this.members.some(one => keepsOut(one, freedom) || keepsOut(freedom, one))) return false;
    const texts = new Map(this.texts);
    try {
      edit(texts, freedom);
    } catch {
      return false;
    }
    this.texts = texts;
    this.members.push(freedom);
    return true;
  }
}

function keepsOut({hides, excludes}: Freedom, {id}: Freedom): boolean {
  return hides?.includes(id) === true || excludes?.id === id;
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
