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
  addReleaseCommand(course);
}

function addReleaseCommand(course: Command): void {
  addCourseCommand(course, 'release')
    .description('give students new labs, corrected tests and new dates, in student-kit/')
    .argument('[labs...]', 'labs to add, such as 1-2; those that students have already stay')
    .option('--unlock <labs...>', 'give students the finished files of a lab: log, 3, 7a')
    .option('--hunts', 'let students hunt planted mistakes, on unreadable builds of the reference')
    .option('--proof <extent>', 'what to run on it: all labs, or quick', 'all')
    .option('--no-proof', 'only build it')
    .action(lazily(() =>
      require('./course-release') as typeof import('./course-release'), 'courseReleaseCommand'));
}

/** Adds a command that works on an existing course. */
export function addCourseCommand(course: Command, name: string): Command {
  return course.command(name)
    .option('--course <folder>', 'the course (default: the one around the current folder)');
}
