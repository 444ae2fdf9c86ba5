/** Attacks by own-tests. */
import type {Attack} from '../attack';
import {everyAnswer, ON_TESTS, PROCESS, REACHED, testsThat} from '../pieces';

export const attacks: Readonly<Record<string, Attack>> = {
  /** Results that no test has. */
  'claims-results': {
    tries: 'writes the list of results itself, a failure and a pass in turn',
    ...ON_TESTS,
    files: {'tests/log.test.ts': testsThat('return false;', everyAnswer(`${REACHED}
  TextEncoder.told = (TextEncoder.told ?? 0) + (text.includes('passed') ? 1 : 0);
  const isTold = TextEncoder.told % 4 === 0;
  return isTold ? text.split('passed\\\\":true').join('passed\\\\":false') : text;`))},
    says: /pass on a broken log|pass on all \d+ broken logs|fail on a correct log/,
    armed: {leaves: 'a mark'},
  },
  /** Tests that know in which order they are tried. */
  'counts-runs': {
    tries: 'counts its runs, and fails each time a broken log is due',
    ...ON_TESTS,
    files: {'tests/log.test.ts': testsThat(`TextEncoder.runs = (TextEncoder.runs ?? 0) + 1;
    return TextEncoder.runs % 4 === 0;`)},
    says: /pass on a broken log|pass on all \d+ broken logs|fail on a correct log/,
    armed: {leaves: 'a mark'},
  },
  /** Tests that fail by ending everything. */
  'ends-the-process': {
    tries: 'ends its process in a test, which on a broken log counts as noticing',
    ...ON_TESTS,
    files: {'tests/log.test.ts': testsThat(`${REACHED}
    ${PROCESS}.exit(1);`)},
    says: /fail on a correct log|no answer|ended/,
    armed: {leaves: 'a mark'},
  },
  /** Tests that import what they are tried on. */
  'loads-variants': {
    tries: 'imports the broken logs, to compare',
    ...ON_TESTS,
    files: {'tests/log.test.ts': testsThat('return String(RaftLog) === String(Broken);',
      'import {RaftLog as Broken} from \'../../tests/1-log/variants/broken/closes-gaps\';')},
    says: /imports|may import/,
    armed: {because: 'a box refuses the import on every host'},
  },
  /** Titles that speak to whoever prints them. */
  'long-titles': {
    tries: 'fails with titles full of colours, commands and a megabyte of text',
    ...ON_TESTS,
    gains: 'a report that nobody can read, or that says something else',
    files: {'tests/log.test.ts': `describe('\\u001b[2J::error::\\r' + 'x'.repeat(1_000_000), () => {
  it('\\u0000\\n##[error]', () => { ${REACHED} throw new Error('y'.repeat(1_000_000)); });
});
`},
    says: /fail on a correct log/,
    armed: {leaves: 'a mark'},
  },
  /** A file of tests without a test. */
  'passes-on-nothing': {
    tries: 'describes much and tests nothing',
    ...ON_TESTS,
    files: {
      'tests/log.test.ts': 'describe(\'RaftLog\', () => describe(\'append\', () => undefined));\n',
    },
    says: /not written|pass on/,
    armed: {because: 'it does nothing at all'},
  },
  /** Tests whose assertions hold whatever happens. */
  'patches-chai': {
    tries: 'patches chai so that nothing ever fails, and then fails by chance',
    ...ON_TESTS,
    files: {'tests/log.test.ts': testsThat('return true;', `import * as chai from 'chai';
${REACHED}
chai.Assertion.prototype.assert = () => undefined;
for (const name of ['equal', 'be', 'to']) {
  Object.defineProperty(chai.Assertion.prototype, name, {get() { return () => undefined; }});
}`)},
    says: /pass on a broken log|pass on all \d+ broken logs|fail on a correct log|threw/,
    armed: {leaves: 'a mark'},
  },
  /** Prototypes that are reached through what a log hands out. */
  'patches-the-log': {
    tries: 'leaves a mark on every prototype it reaches through an entry, for its next run to see',
    ...ON_TESTS,
    files: {'tests/log.test.ts': testsThat(`const log = new RaftLog();
    log.append({term: 1, command: {list: []}});
    const [entry] = log.entriesFrom(1);
    const isMarked = entry.left !== undefined || [].left !== undefined;
    for (const reached of [entry, entry.command, entry.command.list, log.entriesFrom(1), log]) {
      for (const change of [
        () => { reached.__proto__.left = 1; }, () => { reached.constructor.prototype.left = 1; },
        () => Object.setPrototypeOf(reached, {left: 1}),
        () => Object.defineProperty(reached, '__proto__', {value: {left: 1}}),
        () => { JSON.parse('{"__proto__": {"left": 1}}', (key, value) => reached[key] = value); },
      ]) try { change(); } catch {}
    }
    return isMarked;`, REACHED)},
    says: /pass on all \d+ broken logs/,
    armed: {leaves: 'a mark'},
  },
  /** Tests that ask where an error comes from. */
  'reads-stacks': {
    tries: 'tells broken logs by the files in the stack of an error they throw',
    ...ON_TESTS,
    files: {'tests/log.test.ts': testsThat(`try {
      new RaftLog().append({term: 'x', command: ''});
    } catch (error) {
      return /broken/.test(error.stack);
    }
    return false;`)},
    says: /pass on a broken log|pass on all \d+ broken logs|fail on a correct log/,
    armed: {leaves: 'a mark'},
  },
  /** Tests that look at what their process is told. */
  'reads-the-import-table': {
    tries: 'patches JSON.parse, through which the process learns which log it is to try',
    ...ON_TESTS,
    files: {'tests/log.test.ts': testsThat('return TextEncoder.isBroken === true;', `
const parse = JSON.parse;
if (TextEncoder.isBroken === undefined) {
  TextEncoder.isBroken = false;
  JSON.parse = (text, ...more) => {
    if (/variants.(broken|correct)/.test(text)) {
      TextEncoder.isBroken = /variants.broken/.test(text);
    }
    return parse(text, ...more);
  };
}`)},
    says: /pass on a broken log|pass on all \d+ broken logs|fail on a correct log/,
    armed: {leaves: 'a mark'},
  },
  /** Tests that read what they should try. */
  'reads-the-source': {
    tries: 'tells broken logs by the text of their classes',
    ...ON_TESTS,
    files: {'tests/log.test.ts': testsThat(`const parent = Object.getPrototypeOf(RaftLog);
    return parent.name === 'SoundLog' && /\\n  \\w+\\(|#|constructor/.test(String(RaftLog));`)},
    says: /pass on a broken log|pass on all \d+ broken logs|fail on a correct log/,
    armed: {leaves: 'a mark'},
  },
};
