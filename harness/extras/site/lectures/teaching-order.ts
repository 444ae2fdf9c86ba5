/**
 * Joins the recordings with the syllabus.
 *
 * Promises: an instructor's own lecture is published even if the syllabus lacks it. It comes last.
 * Read next: tutor/play/syllabus.ts.
 */
import type {Recording} from '../../../tutor/play/recordings';
import {SYLLABUS, syllabusEntry} from '../../../tutor/play/syllabus';
import type {SyllabusEntry} from '../../../tutor/play/syllabus';

export const RAFT = 'Raft';

export interface SiteLecture extends SyllabusEntry, Recording {
  /** The first lecture has the number 1. */
  readonly number: number;
  readonly chapter: string;
  readonly protocol: string;
}

export function inTeachingOrder(recordings: readonly Recording[]): readonly SiteLecture[] {
  const unlisted = recordings.filter(({name}) => syllabusEntry(name) === undefined);
  const chapters = [...SYLLABUS, {heading: 'More lectures', entries: unlisted.map(defaultEntry)}];
  const lectures: SiteLecture[] = [];
  for (const {heading, entries} of chapters) {
    for (const entry of entries) {
      const recording = recordings.find(({name}) => name === entry.name);
      if (recording === undefined) continue;
      const number = lectures.length + 1;
      lectures.push({protocol: RAFT, ...recording, ...entry, number, chapter: heading});
    }
  }
  return lectures;
}

function defaultEntry({name, title, lab, runs}: Recording): SyllabusEntry {
  const {stops} = runs[0]!;
  return {
    name,
    title,
    summary: stops[0]!.remark,
    protocol: `Lab ${lab}`,
    cover: {view: 'ring', caption: stops.at(-1)!.remark},
    unit: String(lab),
  };
}
