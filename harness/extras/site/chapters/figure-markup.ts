/**
 * Writes an image of a page as HTML. A figure of a run also carries its recording, for a player.
 *
 * Promises: no image comes from another host. An image that the copy lacks becomes its text.
 * Read next: tutor/player/figure-data.ts; ../page/chapter/chapter-view.ts and ../page/reader.ts,
 * which play it.
 */
import path from 'node:path';
import zlib from 'node:zlib';
import type {CopyFiles} from '../../../handout/copy-files';
import {isSameText} from '../../../handout/release-record';
import {isKitFile, readKitFile} from '../../../parts/kit-files';
import {constant, html} from '../../../feedback/report/markup';
import type {Markup} from '../../../feedback/report/markup';

const FIGURE = /\/figures\/([\w-]+)\.svg$/;

/** @param file the image's path within the copy. Its recording stays in the kit. */
export function drawFigure(file: string, copy: CopyFiles, alt: string): Markup {
  const bytes = copy.get(file)?.toString('base64');
  if (bytes === undefined) return html`${alt}`;
  const type = path.extname(file).slice(1).replace('svg', 'svg+xml');
  const image = html`<img alt="${alt}" src="data:image/${type};base64,${bytes}">`;
  const name = FIGURE.exec(file)?.[1];
  if (name === undefined) return image;
  const recording = findRecording(file, copy);
  if (recording === undefined) return html`<figure>${image}</figure>`;
  const packed = zlib.deflateSync(readKitFile(recording), {level: 9}).toString('base64');
  return html`<figure data-name="${name}" data-run="${constant(packed)}">${image}</figure>`;
}

/** Gives the kit's file that plays in place of this image, if there is one. */
export function findRecording(file: string, copy: CopyFiles): string | undefined {
  const recording = file.replace(/svg$/, 'json');
  // A course may have replaced the picture, and the kit's recording would hide the new one.
  const isOfKit = isKitFile(file) && isSameText(copy.get(file), Buffer.from(readKitFile(file)));
  return isOfKit && isKitFile(recording) ? recording : undefined;
}
