/**
 * The `course` commands, as --help shows them.
 *
 * Read next: course-folder/course.ts; each command has a file beside this one.
 */
import type {Command} from 'commander';
import {lazily} from '../cli/command-words';

export function addCourseFolderCommands(program: Command): void {
  const course = program.command('course')
    .description('run a course from one folder: release, grade, correct, undo');
  course.command('new')
    .description('make the folder of a course')
    .argument('<folder>', 'a new or empty folder')
    .option('--name <text>', 'the course\'s name (default: the folder\'s)')
    .option('--zone <zone>', 'the time zone of due dates (default: this machine\'s)')
    .action(lazily(() =>
      require('./course-new') as typeof import('./course-new'), 'courseNewCommand'));
}

/** Adds a command that works on an existing course. */
export function addCourseCommand(course: Command, name: string): Command {
  return course.command(name)
    .option('--course <folder>', 'the course (default: the one around the current folder)');
}
