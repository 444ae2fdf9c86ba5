/**
 * A student who has made one slip is led to it, and has a page or two to read.
 *
 * Each runs as a student runs it: the whole lab, in a process of its own. That takes seconds, so
 * the usual run tries one slip of lab 4, and FULL_SIZE=1 all of them.
 * Read next: slips.ts, the table of them.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {copyOf, flotilla} from '../cli/run-flotilla';
import {casesToTest} from '../full-size';
import {editedText} from './edited-text';
import {slips} from './slips';

/** One screen. */
const LINES_MOST = 45;

const TRIED = casesToTest({
  usual: slips.filter(({lab}) => lab === 4).map(one => ({...one, slips: one.slips.slice(0, 1)})),
  full: slips,
});

describe('a run with one slip', () => {
  for (const {lab, file, slips: some} of TRIED) {
    for (const {slip, edits, names} of some) {
      it(`names ${names ?? 'nothing'} in lab ${lab}: ${slip}`, () => {
        const copy = copyOf('reference');
        try {
          const place = path.join(copy.path, file);
          fs.writeFileSync(place, editedText(fs.readFileSync(place, 'utf8'), edits, slip));
          const {out, code} = flotilla(['test', String(lab), '--subject', copy.path], {CI: ''});
          if (names === null) {
            expect(out).to.match(/ passed, 0 failed\n$/);
            return;
          }
          expect(code).to.equal(1);
          expect(firstNamed(out), out).to.equal(names);
          expect(out.trimEnd().split('\n').length, out).to.be.at.most(LINES_MOST);
        } finally {
          copy.clean();
        }
      });
    }
  }
});

describe('a run of one step', () => {
  it('names a function, and does not blame the empty functions of later steps', () => {
    const copy = copyOf('reference');
    try {
      const place = path.join(copy.path, 'timing.ts');
      const written = fs.readFileSync(place, 'utf8');
      fs.writeFileSync(place, written
        .replace(/(resultsReceived\(from: ServerId\): void \{)\n[^]*?\n {2}\}/, '$1}')
        .replace('if (!this.isWaitingFor(follower))', 'if (this.isWaitingFor(follower))'));
      const {out} = flotilla(
        ['test', '6', '--grep', 'what entries cost', '--subject', copy.path], {CI: ''});
      expect(out).to.match(/^(?:Fix first|Suspects): +\w+ /m);
      expect(out).to.not.include('which is never used');
    } finally {
      copy.clean();
    }
  });
});

/** The function to fix first; if nobody says so, the one in which the first error was thrown. */
function firstNamed(out: string): string | undefined {
  return (/^Fix first: (\w+) /m.exec(out) ?? /^ +at (\w+) \(/m.exec(out))?.[1];
}
