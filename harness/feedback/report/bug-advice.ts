/**
 * Says where a bug of the kit should be reported.
 *
 * Read next: failure/render-failure.ts.
 */
import {copySettings} from '../../scenario/course/course';
import type {CopySettings} from '../../scenario/course/course';

export function bugAdvice({role, handout}: CopySettings = copySettings()): string {
  const isInCourse = role === 'student' && handout?.selfStudy !== true;
  if (isInCourse) return 'Please send these lines to your course\'s staff.';
  return 'Please report these lines: CONTRIBUTING.md in Flotilla\'s repository says how.';
}
