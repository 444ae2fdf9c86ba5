/**
 * Names of students and files whose letters were lost when a download was unpacked.
 *
 * Many archives do not say that their names are UTF-8. An unpacker then reads them in an older code
 * page, and `müller` becomes `m├╝ller`. Others write `m#U00fcller`.
 * Promises: a name that was read rightly stays as it is; one that cannot be repaired stays, too.
 * Read next: grade/intake/platforms/canvas.ts, where a number identifies the student.
 */
import {Buffer} from '../../../host/surroundings';
import {decodeAs, isUtf8} from '../../../system/saved-text';

/** A code page has the letters of these bytes. */
const HIGH_BYTES = Uint8Array.from({length: 0x80}, (_, offset) => 0x80 + offset);
/** A zip without a mark is in the code page of the first PCs. */
const PAGE_437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐' +
  '└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀' +
  'αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0';
/** Command lines in western Europe use this code page. */
const PAGE_850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐' +
  '└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀' +
  'ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0';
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
  // Windows-1252 comes before 850, which has the same letters at other places.
  const pages = [PAGE_437, decodeAs('windows-1252', HIGH_BYTES), PAGE_850];
  for (const page of [...pages, ...BOX_LINE.test(whole) ? [CYRILLIC] : []]) {
    const bytes = bytesIn(page, whole);
    if (bytes !== undefined && isUtf8(bytes)) return bytes.toString().normalize('NFC');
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
