/** Reads the declarations in pages/. */
import fs from 'node:fs';
import path from 'node:path';
import type {PageFigures} from './figure';

export function allPageFigures(): readonly PageFigures[] {
  const folder = path.join(__dirname, 'pages');
  return fs.readdirSync(folder).filter(file => file.endsWith('.ts')).sort()
    .map(file => require(path.join(folder, file)) as PageFigures);
}
