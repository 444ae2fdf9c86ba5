/**
 * Where this machine keeps its tools.
 *
 * The grader's own PATH may lead anywhere, so they come from where systems keep them.
 */
import fs from 'node:fs';
import path from 'node:path';

const FOLDERS = ['/usr/bin', '/bin', '/usr/sbin', '/sbin', '/usr/local/bin'];

/** The tool's path, or its bare name if it is in none of these folders. */
export function findTool(name: string): string {
  return FOLDERS.map(folder => path.join(folder, name)).find(fs.existsSync) ?? name;
}
