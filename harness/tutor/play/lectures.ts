/**
 * Stories for a lecture, with a sentence a step.
 *
 * Read next: lectures/, where they are; syllabus.ts; play/play-command.ts.
 */
import {fileSystem, path, root} from '../../host/surroundings';
import {syllabusEntry} from './syllabus';

/** Files by the name that a person gives: 'figure-8'. */
export const LECTURES = storiesInFolder('lectures');

/**
 * Second endings, by the name of their story. The first remark of an ending is the beginning of the
 * story's remark at which it branches off.
 */
export const ENDINGS = storiesInFolder('endings');

/** Stories for students without an election, by the name of the story that needs one. */
export const BEFORE_ELECTIONS: ReadonlyMap<string, string> =
  new Map([['figure-8', 'figure-8-commit']]);

/** A lecture that the syllabus lacks is named after its file. */
export function lectureTitle(name: string): string {
  return syllabusEntry(name)?.title ??
    name.replaceAll('-', ' ').replace(/^./, first => first.toUpperCase());
}

function storiesInFolder(name: string): ReadonlyMap<string, string> {
  const folder = path.join(root, 'harness/tutor/play', name);
  const files = fileSystem.list(folder).filter(file => file.endsWith('.story'));
  const names = files.map(file => path.basename(file, '.story')).sort();
  return new Map(names.map(story => [story, path.join(folder, `${story}.story`)]));
}
