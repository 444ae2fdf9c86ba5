/**
 * An item: one thing that needs a look, as data.
 *
 * Promises: an item is plain JSON, and no behaviour depends on its sentences.
 * Read next: kinds.ts, which says what each kind means; make.ts; withholding.ts.
 */
import type {Confirmable, Doubt} from '../../points/confirmations';
import type {ItemKind} from './kinds';

export const ALL_LABS = 'all' as const;

/** An empty list means a column that belongs to no lab. */
export type ItemLabs = readonly number[] | typeof ALL_LABS;

export type UploadFile = 'canvas.csv' | 'moodle.csv' | 'moodle-worksheet.csv' | 'feedback.zip';

export interface Item {
  readonly kind: ItemKind;
  /** The labs whose points it can change. */
  readonly labs: ItemLabs;
  /** Free time or a type penalty lets it change these labs too. changed-students.ts adds them. */
  readonly joinedLabs?: readonly number[];
  /** Lists show these. The kind says whether the item can change other students too. */
  readonly about: readonly Subject[];
  /** An item of a file for upload withholds only that file. */
  readonly file?: UploadFile;
  /** It fills in {topic} in the kind's headline, as the title of a column does. */
  readonly topic?: string;
  /** The cause in this course, without the list of its subjects. The default is `text`. */
  readonly details?: readonly string[];
  /** The whole item in one line, as a command notes it while it works. */
  readonly text: string;
  /** This advice adds to the kind's choices, because it depends on the course. */
  readonly remedy?: string | undefined;
  /** A page that tells more, as a path below results/report/. */
  readonly page?: string;
  /** It cannot change a grade in this course, although its kind usually can. */
  readonly isHarmless?: true;
  /** All its labs were last fetched from Moodle. flag-items.ts adds this. */
  readonly isOfFetch?: true;
  /** Every command that changes a course prints it, and does not only count it. */
  readonly isRepeated?: true;
  /** No student wrote a word of its text, so pages show it for anonymous submissions too. */
  readonly quotesNobody?: true;
  /** Its confirmation is stored under this kind, if upload-code.ts makes the code. */
  readonly confirmsAs?: string;
  /** Such a confirmation ends when these change, or the item's labs or students do. */
  readonly facts?: readonly unknown[];
  /** Such a confirmation names no lab, as in the kits that could not tell the item's labs. */
  readonly isConfirmedWithoutLabs?: true;
  /** Staff can confirm the whole item with this code. */
  readonly code?: string;
  /** `course confirm` records these for that code. */
  readonly confirms?: Confirmable['confirms'];
  /** Staff can confirm these parts one by one. */
  readonly codedItems?: readonly CodedItem[];
}

/** A student or a thing that an item is about. */
export interface Subject {
  /** The name of the student's grade, which lists turn into her name and id. */
  readonly submission?: string | undefined;
  /** The grade of the second student, if the subject is a pair. */
  readonly other?: string;
  /** Lists show this in place of a student: a file, a setting, or a sender whom nobody owns. */
  readonly name?: string;
  /** A full list shows this after the name: a time, a mark or a checksum. */
  readonly detail?: string;
  /** The item's `text` shows this. It never quotes a student's code or file names. */
  readonly shown?: string;
  readonly labs: ItemLabs;
  /** Lists show it in brackets: 'ada [4be07a]'. */
  readonly code?: string;
  readonly confirms?: Confirmable['confirms'];
  /** A confirmation of the whole item ends when these change. */
  readonly facts?: Doubt['facts'];
  /** A text that has this subject for every member of the team shows it once, with this name. */
  readonly team?: {readonly name: string; readonly size: number};
}

export interface CodedItem extends Confirmable {
  readonly submission: string | undefined;
  readonly labs?: ItemLabs;
}

/** A format gives this with a line that it tells, which becomes the item's text. */
export type FileItem = Omit<Item, 'text'> & Required<Pick<Item, 'file' | 'confirmsAs'>>;

/** Returns the labs that are named, so none for all labs. */
export function namedLabs(labs: ItemLabs | undefined): readonly number[] {
  return labs === ALL_LABS ? [] : labs ?? [];
}

export function touchesLab(labs: ItemLabs, lab: number): boolean {
  return labs === ALL_LABS || labs.includes(lab);
}

export function joinLabs(all: readonly ItemLabs[]): ItemLabs {
  if (all.includes(ALL_LABS)) return ALL_LABS;
  return [...new Set(all.flatMap(namedLabs))].sort((a, b) => a - b);
}

/** Returns the names of the grades that an item is about. */
export function listSubmissions({about}: Pick<Item, 'about'>): readonly string[] {
  const names = about.flatMap(({submission, other}) => [submission, other]);
  return [...new Set(names.filter(name => name !== undefined))];
}
