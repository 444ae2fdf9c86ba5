/** The ways in which a student may disguise code that was pasted from the kit. */
import {transformSync} from 'esbuild';
import {findPastedCode} from '../../../../harness/handout/pasted/find-pasted';

const format = (code: string): string => transformSync(code).code;
const rename = (code: string): string => code.replace(/(?<!\\)\b([a-z]|_\d+)\b/g, 'my_$1');
export const DISGUISES: Record<string, (code: string) => string> = {
  'as it is': code => code,
  'formatted': format,
  'renamed': rename,
  'renamed, with comments, other quotes and no semicolons': code =>
    rename(format(code)).replaceAll('"', '\'').replaceAll(';\n', ' // It\'s mine.\r\n'),
};

export function isListed(code: string): boolean {
  return findPastedCode(new Map([['mine.ts', Buffer.from(code)]])).length > 0;
}
