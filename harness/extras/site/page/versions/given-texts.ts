/**
 * Tells a student's work from the texts that this or an earlier release has given out.
 *
 * Read next: zip-plan.ts; tests/kit/extras/site/page/versions/given-texts.long.spec.ts, which adds
 * digests.
 */
import {sha256} from '@noble/hashes/sha2.js';
import {bytesToHex, utf8ToBytes} from '@noble/hashes/utils.js';

const DIGITS = 8;
/** `npm run refresh skeleton` adds the digests of released skeleton files that have changed. */
const FORMER_DIGESTS = `
  0332ca97 06b1b610 07bbad7a 0a96244c 0bcbc6e4 10ceb216 1a0df118 207e3636 277befe5 27c6e842 29d3d569
  2a47280e 2a737f2e 32914b7e 33499ec7 342dc798 38f0ff3d 3beb15d1 448248dd 4631253f 463c38fb 4b79793b
  4c53ac3f 4ca6cb2e 52977497 53fed752 639e6010 67cdada7 6a9ba4a0 6b70c86f 6e1ea4c1 6f5ec274 75796a70
  76af7a08 7c4a2042 7d179b06 82c820f6 834692ae 8552820c 8ab1f0f0 8bbcc696 916a0651 91d504e2 9ed5469e
  9f67cb2f a2b0273f ac6c99ef b55eca54 ba02b23c beca3219 c0959204 c52f0383 cac6fbbd cc438668 ccbfc307
  d36b3bfe d3f1fb03 d5a9cd3e d6cf9446 dbaae980 dbd8f8d8 e0cd0280 e3f21778 ea305261 ec9196eb eca84e82
  ed4b5c00 f1c72cd9 f481deef f6cbf223 f8d09e78 fd7dcb45 fe1253bf
`.split(/\s/);
const COMMENT_OR_SPACE = /\/\/.*|\/\*[^]*?\*\/|\s/g;

export function digestGivenText(text: string): string {
  return bytesToHex(sha256(utf8ToBytes(tidy(text)))).slice(0, DIGITS);
}

export function isSameText(text: string, other: string | undefined): boolean {
  return other !== undefined && tidy(text) === tidy(other);
}

/** @param given undefined for a file that the student has added. */
export function hasWork(text: string, given: string | undefined): boolean {
  if (isSameText(text, '') || isSameText(text, given)) return false;
  return !FORMER_DIGESTS.includes(digestGivenText(text));
}

/** Other comments may be her notes, or come from a course with another level of guidance. */
export function hasGivenCode(text: string, given: string | undefined): boolean {
  return text.replace(COMMENT_OR_SPACE, '') === given?.replace(COMMENT_OR_SPACE, '');
}

/** Editors and systems change line endings, and add a byte order mark or a last line break. */
function tidy(text: string): string {
  return text.replaceAll('\r\n', '\n').trim();
}
