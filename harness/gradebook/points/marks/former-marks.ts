/**
 * Translates one subject's `adjust` and `mark` acts, from before schema 9, into entries' versions.
 *
 * Those acts wrote whole cells, and the newest counted. So each version replaces all earlier ones,
 * and a value that was still disputed comes back as a rival.
 * Promises: pure. Totals and texts stay as they were. An id comes from no text and no position in
 * the journal, so it is the same in every clone. No version here replaces one of a newer kit.
 * Read next: staff-entries.ts.
 */
import crypto from 'node:crypto';
import type {ActLine, AdjustEntry, CellName, MarkEntry} from '../../journal/acts';
import type {Change, Topic} from '../../journal/edits';
import {addUp, agree, findSlot, listLineage} from './entries';
import type {Version} from './entries';
import {cleanStaffText, listComments, splitComments} from './staff-text';

export interface FormerLine {
  readonly act: ActLine;
  readonly entry: AdjustEntry | MarkEntry;
}

export interface FormerCell {
  readonly act: ActLine;
  readonly value: string;
  /** The ids of the versions that the cell held. */
  readonly versions: readonly string[];
}

/** A stretch of a cell that was written on one submission. */
interface Passage extends Pick<MarkEntry, 'value' | 'anchors'>, Pick<Change, 'basis'> {}

interface CellState extends FormerCell, Passage, Pick<MarkEntry, 'after'> {
  readonly passages?: readonly Passage[];
  /** Each of the cell's entries, with the value that it had then. */
  readonly held: ReadonlyMap<Chain, Version>;
}

interface Cell {
  readonly states: CellState[];
  /** The values that copies of a sheet have repeated since the last state. */
  repeats: string[];
}

/** The versions of one entry, the oldest first. */
type Chain = Version[];

export class FormerMarks {
  private readonly ids = new Set<string>();
  private readonly cells = new Map<string, Cell>();
  private readonly chainBySlot = new Map<string | undefined, Chain>();
  private readonly commentsByLab = new Map<number, readonly Chain[]>();

  /** @param lines the oldest first. */
  constructor(lines: readonly FormerLine[]) {
    for (const {act, entry} of lines) {
      if (!('cell' in entry)) this.adjust(act, entry);
      else if (act.type === 'mark') this.mark(act, act.lab, entry);
    }
  }

  history(lab: number, name: CellName): readonly CellState[] {
    return this.openCell(lab, name).states;
  }

  listVersions(): readonly Version[] {
    const disputed = [...this.cells.values()].flatMap(findDisputedStates);
    const chains = [...this.chainBySlot.values(), ...[...this.commentsByLab.values()].flat()];
    return chains.flatMap(chain => {
      // An act may have written both the points and the reason, and the later version has both.
      const held = disputed.flatMap(state => state.held.get(chain) ?? [])
        .map(version => chain.findLast(own => own.act === version.act && !own.isAdded) ?? version);
      const rivals = held.filter(version => !agree(version, chain.findLast(own => !own.isAdded)!))
        .map(version => ({...version, id: `${version.id}r`, aliases: [], replaces: [version.id]}));
      return [...new Map(rivals.map(rival => [rival.id, rival])).values(), ...chain];
    });
  }

  private adjust(act: ActLine, entry: AdjustEntry): void {
    const {basis, lab = basis?.lab ?? 0, column, points, reason, anchors = []} = entry;
    if (column === undefined && points === 0) {
      this.appendComment({act, entry}, lab, {value: cleanStaffText(reason), anchors, basis});
      return;
    }
    const {sum, ...holding} = this.addPoints({
      ...makeTopic(lab, column), act, basis, points,
      id: this.makeId({act, entry}, ''), text: reason, isAdded: entry.replaces !== true,
    });
    const state = {...holding, act, basis};
    if (column !== undefined) {
      const name = `column:${column}` as const;
      const after = entry.replaces ? this.history(lab, name).map(earlier => earlier.act.id) : [];
      this.write(lab, name, {...state, after, value: String(sum.points)});
      return;
    }
    this.write(lab, 'reason', {...state, value: cleanStaffText(sum.text)});
    this.write(lab, 'adjustment', {...state, value: sum.points === 0 ? '' : String(sum.points)});
  }

  private mark(act: ActLine, lab: number, entry: MarkEntry): void {
    const {cell, value} = entry;
    if (entry.isRepeat) {
      this.openCell(lab, cell).repeats.push(value);
      return;
    }
    if (cell === 'comment') {
      this.setComments({act, entry}, lab, entry, splitIntoPassages(entry));
      return;
    }
    const read = (name: CellName): Passage =>
      (name === cell ? entry : this.history(lab, name).at(-1) ?? {value: ''});
    const column = /^column:(.*)/.exec(cell)?.[1];
    const number = column === undefined ? read('adjustment') : entry;
    const text = column === undefined ? read('reason').value : '';
    const isComment = text !== '' && Number(number.value) === 0;
    const {held, versions} = this.addPoints({
      ...makeTopic(lab, column), act, text,
      id: this.makeId({act, entry}, cell),
      points: number.value === '' ? undefined : Number(number.value),
      isRemoved: number.value === '' && text === '',
      basis: (isComment ? read('reason') : number).basis,
    });
    this.write(lab, cell, {...entry, act, held, versions});
  }

  private addPoints(version: Version): Pick<CellState, 'held' | 'versions'> & {sum: Version} {
    const chain = this.chainBySlot.get(findSlot(version)) ?? [];
    this.chainBySlot.set(findSlot(version), chain);
    const earlier = chain.map(({id}) => id);
    chain.push({...version, ...version.isAdded ? {confirms: earlier} : {replaces: earlier}});
    const parts = chain.slice(Math.max(0, chain.findLastIndex(({isAdded}) => !isAdded)));
    const {text, points} = addUp(parts);
    const sum = {...version, text, points, isAdded: false};
    return {sum, held: new Map([[chain, sum]]), versions: parts.map(({id}) => id)};
  }

  private appendComment(line: FormerLine, lab: number, added: Passage): void {
    const earlier = this.history(lab, 'comment').at(-1);
    if (earlier === undefined || earlier.value === '') {
      this.setComments(line, lab, added, [added]);
      return;
    }
    if (`\n${earlier.value}\n`.includes(`\n${added.value}\n`)) return;
    const passages = [...earlier.passages!];
    const isSameSubmission = passages.at(-1)!.basis?.checksum === added.basis?.checksum;
    passages.push(isSameSubmission ? joinPassages(passages.pop()!, added) : added);
    this.setComments(line, lab, joinPassages(earlier, added), passages);
  }

  private setComments(
    line: FormerLine, lab: number, whole: Passage, passages: readonly Passage[],
  ): void {
    const {act, entry} = line;
    const common = {kind: 'comment', lab, act} as const;
    // `adjust` appended, so a count from the end stays the same if an earlier act is undone.
    const comments = passages
      .flatMap(passage => readPassage(passage, entry.who === undefined))
      .map((own, n, all) => ({...common, ...own, id: this.makeId(line, String(all.length - n))}));
    const earlier = this.commentsByLab.get(lab) ?? [];
    const chains = matchChains(comments, earlier);
    for (const [n, comment] of comments.entries()) extendChain(chains[n]!, comment);
    const gone = earlier.filter(chain => !chains.includes(chain));
    for (const chain of gone.filter(own => !own.at(-1)!.isRemoved)) {
      const id = this.makeId(line, chain[0]!.id);
      extendChain(chain, {...common, id, text: '', isRemoved: true});
    }
    this.commentsByLab.set(lab, [...chains, ...gone]);
    this.write(lab, 'comment', {
      ...whole, act, passages,
      held: new Map([...chains, ...gone].map(chain => [chain, chain.at(-1)!])),
      versions: chains.map(chain => chain.at(-1)!.id),
    });
  }

  private makeId({act, entry}: FormerLine, part: string): string {
    let id = crypto.hash('sha256', JSON.stringify([act.id, entry.who, part])).slice(0, 12);
    // An act may name two namesakes in the same way.
    while (this.ids.has(id)) id += 'x';
    this.ids.add(id);
    return id;
  }

  private write(lab: number, name: CellName, state: CellState): void {
    const cell = this.openCell(lab, name);
    cell.states.push(state);
    cell.repeats = [];
  }

  private openCell(lab: number, name: CellName): Cell {
    const key = name.startsWith('column:') ? name : `${lab} ${name}`;
    const cell = this.cells.get(key) ?? {states: [], repeats: []};
    this.cells.set(key, cell);
    return cell;
  }
}

function makeTopic(lab: number, column: string | undefined): Topic {
  return {kind: column === undefined ? 'adjustment' : 'column', lab, column};
}

/** Finds the values that a sheet or a page has overwritten unseen, and that nobody has decided. */
function findDisputedStates({states, repeats}: Cell): readonly CellState[] {
  const lastMark = states.findLastIndex(({act}) => act.type === 'mark');
  const unseen = states.filter(({act: {id}}, n) => n < lastMark &&
    !states.slice(n + 1).some(({act, after = []}) => act.id === id || after.includes(id)));
  const repeated = repeats.flatMap(repeat =>
    states.findLast(({act, value}) => act.type === 'mark' && value === repeat) ?? []);
  return [...unseen.filter(({value}) => value !== states[lastMark]!.value), ...repeated]
    .filter(({value}) => value !== states.at(-1)!.value);
}

/** A comment continues an earlier one with the same text, or else one at the same place. */
function matchChains(comments: readonly Version[], earlier: readonly Chain[]): readonly Chain[] {
  const free = [...earlier];
  const take = (fits: (chain: Chain) => boolean): Chain | undefined => {
    const position = free.findIndex(fits);
    return position < 0 ? undefined : free.splice(position, 1)[0];
  };
  const unchanged = comments.map(comment =>
    take(chain => agree(chain.findLast(({isRemoved}) => !isRemoved)!, comment)));
  return comments.map((comment, n) =>
    unchanged[n] ?? take(chain => agree({...chain.at(-1)!, text: comment.text}, comment)) ?? []);
}

function extendChain(chain: Chain, version: Version): void {
  const last = chain.at(-1);
  if (last && agree(last, version) && last.basis?.checksum === version.basis?.checksum) {
    // An `adjust` act did not hold the comments before its own.
    if (version.act.type === 'adjust') return;
    chain[chain.length - 1] = {...last, aliases: [...last.aliases ?? [], version.id]};
  } else {
    chain.push({...version, replaces: last && listLineage(last)});
  }
}

function readPassage(
  {value, anchors, basis}: Passage, isOnMistake: boolean,
): readonly Pick<Change, 'text' | 'place' | 'basis'>[] {
  if (isOnMistake && value !== '') return [{text: value}];
  return listComments(value, anchors).map(({text, anchor}) => {
    if (anchor === undefined) return {text, basis};
    const {index: _index, ...place} = anchor;
    return {text, place, basis};
  });
}

function splitIntoPassages(entry: MarkEntry): readonly Passage[] {
  const {value, anchors, basis, olderBases} = entry;
  if (olderBases === undefined) return [entry];
  return listComments(value, anchors).flatMap(({text, anchor}, position): Passage[] => {
    const older = olderBases.find(({index}) => index === position);
    if (older?.lineCount !== undefined) {
      const lines = text.split('\n');
      return [
        {value: lines.slice(0, older.lineCount).join('\n'), basis: older.basis},
        {value: lines.slice(older.lineCount).join('\n'), basis},
      ];
    }
    const own = anchor === undefined ? [] : [{...anchor, index: 0}];
    return [{value: text, anchors: own, basis: older?.basis ?? basis}];
  });
}

function joinPassages(earlier: Passage, added: Passage): Passage {
  const value = `${earlier.value}\n\n${added.value}`.trim();
  // Two comments without a place become one, so the shift is counted from the end.
  const shift = splitComments(value).length - splitComments(added.value).length;
  const shifted = (added.anchors ?? []).map(anchor => ({...anchor, index: anchor.index + shift}));
  return {value, anchors: [...earlier.anchors ?? [], ...shifted], basis: added.basis};
}
