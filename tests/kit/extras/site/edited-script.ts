/** Edits a site's file as a new release would, also inside a packed script. */
import zlib from 'node:zlib';
import {encodeDeflated, unpackText} from '../../../../harness/extras/site/packed-text';

const PACKED = /(?<=^\{const packed = ").*(?=";$)/m;

export function replaceInScript(script: string, find: string, replacement: string): string {
  if (!PACKED.test(script)) return script.replaceAll(find, replacement);
  return script.replace(PACKED, packed => {
    const code = unpackText(packed);
    if (!code.includes(find)) return packed;
    return encodeDeflated(zlib.deflateRawSync(code.replaceAll(find, replacement)));
  });
}
