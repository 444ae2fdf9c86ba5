/**
 * Names of students and files whose letters were lost when a download was unpacked.
 *
 * Many archives do not say that their names are UTF-8. An unpacker then reads them in an older code
 * page, and `müller` becomes `m├╝ller`. Others write `m#U00fcller`.
 * Promises: a name that was read rightly stays as it is; one that cannot be repaired stays, too.
 * Read next: instructor/grader/intake/platforms/canvas.ts, where a number identifies the student.
 */
import {Buffer} from '../../host/surroundings';
import {windowsText} from '../../system/windows-text';

/** Letters of the bytes from 0x80 on. */
const CODE_PAGES: readonly string[] = [
  // 437, of the first PCs, which a zip without a mark is in.
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐' +
    '└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀' +
    'αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0',
  // 1252, of programs on Windows. Before 850, which has the same letters at other places.
  windowsText(Buffer.from(Array.from({length: 128}, (_, n) => n + 128))),
  // 850, of command lines in western Europe.
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐' +
    '└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀' +
    'ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0',
];
/** Some versions of `unzip` use code page 866. Real Cyrillic names have no lines of boxes. */
const CYRILLIC =
  'АБВГДЕЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯабвгдежзийклмноп░▒▓│┤╡╢╖╕╣║╗╝╜╛┐' +
  '└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀рстуфхцчшщъыьэюяЁёЄєЇїЎў°∙·√№¤■\u00a0';
const BOX_LINE = /[\u2500-\u259f]/;
/** Letters that some unpackers write for others that look the same. */
const TWINS: Readonly<Record<string, string>> = {'μ': 'µ', 'β': 'ß'};
const ESCAPED = /#U([0-9a-f]{4})|#L([0-9a-f]{6})/gi;

export function readableName(name: string): string {
  const whole = name.normalize('NFC').replace(ESCAPED, escapedLetter);
  if (/^[\x00-\x7f]*$/.test(whole)) return whole;
  for (const page of [...CODE_PAGES, ...BOX_LINE.test(whole) ? [CYRILLIC] : []]) {
    const repaired = asUtf8(bytesIn(page, whole));
    if (repaired !== undefined) return repaired.normalize('NFC');
  }
  return whole;
}

function escapedLetter(all: string, short?: string, long?: string): string {
  const code = parseInt(short ?? long ?? '', 16);
  return code <= 0x10ffff ? String.fromCodePoint(code) : all;
}

/** Undefined if the code page lacks a letter of the name. */
function bytesIn(page: string, name: string): Buffer | undefined {
  const bytes = [...name].map(letter => {
    const code = letter.charCodeAt(0);
    const at = page.indexOf(TWINS[letter] ?? letter);
    return letter.length === 1 && code < 0x80 ? code : at === -1 ? -1 : at + 0x80;
  });
  return bytes.includes(-1) ? undefined : Buffer.from(bytes);
}

function asUtf8(bytes: Buffer | undefined): string | undefined {
  if (bytes === undefined) return undefined;
  try {
    return new TextDecoder('utf-8', {fatal: true}).decode(bytes);
  } catch {
    return undefined;
  }
}
