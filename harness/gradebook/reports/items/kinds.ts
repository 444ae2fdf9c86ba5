/**
 * The table of the kinds of items. Two kinds differ by their remedy.
 *
 * A kind is a word for people. The journal stores the kind of a doubt instead, which never changes.
 * Read next: kind-row.ts; the three parts of the table.
 */
import {FILE_KINDS} from './file-kinds';
import type {KindRow} from './kind-row';
import {PEOPLE_KINDS} from './people-kinds';
import {WORK_KINDS} from './work-kinds';

const ROWS = {...PEOPLE_KINDS, ...WORK_KINDS, ...FILE_KINDS};

export type ItemKind = keyof typeof ROWS;

export const ITEM_KINDS: Readonly<Record<ItemKind, KindRow>> = ROWS;
