/**
 * Makes a course in which f79e97c2 has given 0 points for correct code.
 *
 * That release could not grade if the temporary folder lay behind a link, as it does on macOS.
 * Read next: ../courses/zeros.long.spec.ts, which reads it.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Release} from './release';

export async function makeCourseOfZeros(release: Release, work: string): Promise<void> {
  const folder = path.join(work, 'zeros');
  fs.cpSync(release.at('reference/log.ts'), path.join(folder, 'download/s1/log.ts'));
  fs.writeFileSync(path.join(folder, 'class.csv'), 'id,name,email\ns1,Ada Lovelace,\n');
  // As root, the sandbox takes a temporary folder only if all users can reach it.
  fs.chmodSync(work, 0o755);
  fs.mkdirSync(path.join(work, 'private'));
  fs.symlinkSync('private', path.join(work, 'var'));
  process.env['TMPDIR'] = path.join(work, 'var');
  await release.run(
    ['course', 'new', 'course', '--zone', 'UTC', '--students', 'class.csv'], {cwd: folder});
  const course = path.join(folder, 'course');
  process.stdout.write(await release.run(
    ['course', 'grade', '1', '../download', '--sandbox-at-most', '4', '--plain'], {cwd: course}));
  for (const made of ['.flotilla', 'results/report', 'results/feedback']) {
    fs.rmSync(path.join(course, made), {recursive: true, force: true});
  }
}
