/**
 * Turns a large script into a smaller one that unpacks and runs it.
 *
 * Promises: the script still runs at once and in the global scope, so its page sees no difference.
 * Read next: packed-text.ts.
 */
import {buildSync} from 'esbuild';
import zlib from 'node:zlib';
import {computedOnce} from '../../system/computed-once';
import {encodeDeflated} from './packed-text';

const bundleUnpacker = computedOnce((): string => {
  const contents = 'import {unpackText} from "./packed-text"; (0, eval)(unpackText(packed));';
  const stdin = {contents, resolveDir: __dirname};
  return buildSync({stdin, bundle: true, minify: true, write: false}).outputFiles[0]!.text;
});

/** @param file the name that a debugger shows. */
export function packScript(script: string, file: string): string {
  const named = `${script}\n//# sourceURL=${file}`;
  const packed = encodeDeflated(zlib.deflateRawSync(named, {level: 9}));
  return `{const packed = "${packed}";\n${bundleUnpacker()}}\n`;
}
