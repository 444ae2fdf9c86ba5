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
import {itAtFullSize} from '../full-size';
import {Baseline} from './baselines/baseline';
import type {CaseResult} from './baselines/baseline';
import {expectBaseline} from './baselines/expect-baseline';
import {editedText} from './edited-text';
import {slips} from './slips';
import type {Slip, SlipsOfFile} from './slips';

/** One screen. */
const LINES_MOST = 45;

describe('a run with one slip', () => {
  it('names the function to fix first', () => {
    const group = slips.find(({lab}) => lab === 4)!;
    const slip = group.slips[0]!;
    expect(reportFor(group, slip)).to.include(`\nFix first: ${slip.names} `);
  });

  itAtFullSize('fits one screen, and its first name is right about as often as recorded', () => {
    const results: Record<string, CaseResult> = {};
    for (const group of slips) {
      for (const slip of group.slips) {
        const report = reportFor(group, slip);
        if (slip.names === null) continue;
        results[`${group.lab} ${slip.slip}`] = firstNamed(report) === slip.names ? 'hit' : 'miss';
      }
    }
    expectBaseline(new Baseline('The first name is right for a beginner\'s slip'), results);
  });
});

/** Runs the lab with the slip, and checks the verdict and the report's length. */
function reportFor({lab, file}: SlipsOfFile, {slip, edits, names}: Slip): string {
  const copy = copyOf('reference');
  try {
    const place = path.join(copy.path, file);
    fs.writeFileSync(place, editedText(fs.readFileSync(place, 'utf8'), edits, slip));
    const {out, code} = flotilla(['test', String(lab), '--subject', copy.path], {CI: ''});
    if (names === null) {
      expect(out, slip).to.match(/ passed, 0 failed\n$/);
      return out;
    }
    expect(code, slip).to.equal(1);
    expect(out.trimEnd().split('\n').length, out).to.be.at.most(LINES_MOST);
    return out;
  } finally {
    copy.clean();
  }
}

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
      expect(out).to.match(/^(?:Fix first|Suspects|Guesses): +\w+ /m);
      expect(out).to.not.match(/^(?:Fix first|Suspects|Guesses): +resultsReceived /m);
    } finally {
      copy.clean();
    }
  });
});

/** The function to fix first, or the first suspect, or the one that threw the first error. */
function firstNamed(out: string): string | undefined {
  const listed = /^(?:Fix first|Suspects|Guesses): +(\w+) /m.exec(out);
  return (listed ?? /^ +at (\w+) \(/m.exec(out))?.[1];
}
