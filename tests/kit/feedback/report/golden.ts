/**
 * Compares text with a golden file, byte for byte.
 *
 * Read next: failure/render-failure.spec.ts.
 */
import * as path from 'node:path';
import {expectFresh} from '../../house/refresh/fresh-files';

const FOLDER = path.join(__dirname, 'golden');

export function expectGolden(text: string, name: string): void {
  expectFresh('goldens', path.join(FOLDER, name), text);
}
