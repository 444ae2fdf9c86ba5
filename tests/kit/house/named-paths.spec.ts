/** The paths and patterns in the harness and in its settings still name files of the kit. */
import {expect} from 'chai';
import {braceExpand} from 'minimatch';
import path from 'node:path';
import ts from 'typescript';
import {LABS_WORKER, MODEL_WORKER} from '../../../harness/extras/site/engine/worker-plans';
import {WRITERS} from '../../../harness/handout/leaks';
import {REALM, SHARED} from '../../../harness/host/fresh-realm';
import {root} from '../../../harness/host/register.js';
import {listCandidateFiles} from '../../../harness/parts/imports';
import {
  existsInKit, isScript, liesIn, listKitFiles, readKitFile,
} from '../../../harness/parts/kit-files';
import {computedOnce} from '../../../harness/system/computed-once';
import {existing, expectNoneToMatch, kitPaths, staleAlternatives} from '../kit-paths';
import {isOfOwnLab} from '../shipped-labs';
import {KNIP_CONFIG} from './lint/checks';
import {matchesFile} from './lint/patterns';

/** Only students' copies have such files. */
const OF_COPIES = [
  'harness/raft/absent/terms.d.ts', 'harness/raft/finished/terms.ts', 'harness/tsconfig.json',
  'harness/tutor/hunt/packed/log', 'harness/hunt/packed/log',
  'unlocked/log.ts', 'revised/log.ts', 'tsconfig.json', 'jsconfig.json', '.mocharc.js',
];

interface Literal {
  readonly file: string;
  readonly node: ts.LiteralExpression;
}

const literals = computedOnce((): readonly Literal[] => listKitFiles('harness')
  .filter(file => isScript(file) && !isOfOwnLab(file) && readKitFile(file).includes('harness'))
  .flatMap(file => {
    const found: Literal[] = [];
    const visit = (node: ts.Node): void => {
      if (ts.isLiteralExpression(node)) found.push({file, node});
      ts.forEachChild(node, visit);
    };
    visit(ts.createSourceFile(file, readKitFile(file), ts.ScriptTarget.Latest));
    return found;
  }));

function isKnown(place: string): boolean {
  return listCandidateFiles(place).some(existsInKit) || OF_COPIES.some(file => liesIn(file, place));
}

describe('the harness', () => {
  const places = computedOnce(() =>
    [...new Set([...kitPaths(), ...kitPaths().map(path.posix.dirname), ...OF_COPIES])]);
  const staleIn = (pattern: RegExp) => staleAlternatives(pattern, places());

  it('spells out only paths that exist', () => {
    const named = literals().filter(({node}) => /^harness\/[\w./-]*\w\/?$/.test(node.text));
    expect(named.map(({node}) => node.text)).to.include('harness/feedback/report/last-screen');
    expect(named.filter(({node}) => !isKnown(node.text.replace(/\/$/, '')))
      .map(({file, node}) => `${file}: ${node.text}`)).to.deep.equal([]);
  });

  it('matches a file with each alternative of a pattern for its own paths', () => {
    const patterns = literals().filter(({node}) =>
      ts.isRegularExpressionLiteral(node) && /^\/\^[\w(?:|]*harness/.test(node.text));
    expect(patterns.map(({file}) => file))
      .to.include.members(['harness/gradebook/grading/kit-digest.ts', 'harness/handout/leaks.ts']);
    const stale = patterns.flatMap(({file, node: {text}}) =>
      staleIn(new RegExp(text.slice(1, text.lastIndexOf('/')))).map(one => `${file}: ${one}`));
    expect(stale).to.deep.equal([]);
  });

  it('finds the files that it puts into the site\'s workers', () => {
    const patterns = [LABS_WORKER, MODEL_WORKER]
      .flatMap(({inBoxes, loaded, read, atStart}) => [inBoxes, loaded, read, atStart].flat());
    expect(patterns.flatMap(staleIn)).to.deep.equal([]);
  });

  it('finds the files that write what students get', () => {
    expect(staleAlternatives(WRITERS)).to.deep.equal([]);
  });

  it('finds the files that a fresh realm shares or replaces', () => {
    const stems = listKitFiles('harness/host').map(file => path.posix.parse(file).name);
    expect(staleAlternatives(SHARED, stems)).to.deep.equal([]);
    expect(stems).to.include(REALM);
  });
});

describe('the search for dead code', () => {
  it('matches a file with each of its entry points', () => {
    const configure = require(path.join(root, KNIP_CONFIG)) as (options: {production: boolean}) =>
      {entry: readonly string[]};
    const globs = configure({production: true}).entry
      .flatMap(pattern => braceExpand(pattern.replace(/!$/, '')))
      // An instructor's lab is listed by its name and by its elective, and may have no guests.
      .filter(glob => !/^harness\/guests\/[\w-]+\/\*\*\/\*\.ts$/.test(glob));
    expect(globs.filter(glob => !existsInKit(glob) && !matchesFile(glob))).to.deep.equal([]);
  });
});

describe('a stale pattern', () => {
  const paths = ['a/one.ts', 'a/two.ts', 'b/three.ts'];

  for (const [pattern, stale] of [
    [/^a\/(one|two)|^b\//, []],
    [/^c\//, ['^c\\/']],
    [/^a\/|^c\//, ['^c\\/']],
    [/^a\/(one|three)|^b\//, ['^a\\/(?:three)']],
    [/^(a\/(one|four)|b)/, ['^(?:a\\/(?:four))']],
    [/^a\/(?!one|three)/, ['^a\\/(?=three)']],
    [/(?<!one|four)\.ts$/, ['(?<=four)\\.ts$']],
    [/^a\/(old\/)?one/, ['^a\\/(?:old\\/)one']],
  ] as const) {
    it(`is ${stale.length === 0 ? 'not ' : ''}found in ${pattern}`, () => {
      expect(staleAlternatives(pattern, paths)).to.deep.equal(stale);
    });
  }

  it('fails a test that finds no such file', () => {
    expectNoneToMatch(['b/three.ts'], /^a\//, paths);
    expect(() => expectNoneToMatch(['b/three.ts'], /^c\//, paths)).to.throw('match nothing');
    expect(() => expectNoneToMatch(['a\\one.ts'], /^a\//, paths)).to.throw('one.ts');
    expect(() => existing('harness/host', 'harness/moved')).to.throw('not in the kit');
  });
});
