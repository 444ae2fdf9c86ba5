/**
 * Reads the runs that packed-run.ts has put into a page.
 *
 * Read next: packed-run.ts.
 */
import type {ShownRun} from './packed-run';

export async function unpackRuns(base64: string): Promise<readonly ShownRun[]> {
  return await unpackJson(base64) as readonly ShownRun[];
}

export function unpackJson(base64: string): Promise<unknown> {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let n = 0; n < text.length; n++) bytes[n] = text.charCodeAt(n);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'));
  return new Response(stream).json();
}
