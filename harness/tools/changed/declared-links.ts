/**
 * The links between tests and files that no text shows. All others are found in the code.
 *
 * Read next: file-links.ts; tests/kit/tools/affected-specs.long.spec.ts, which checks these.
 */
import {allParts, findOwner} from '../../parts/all-parts';
import type {KitPath} from '../../parts/declaration';
import {liesIn} from '../../parts/kit-files';
import {allLabs, folderOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';

interface Readers {
  /** Spec files, or folders of them, in `tests/kit/`. */
  readonly specs: readonly string[];
  readonly reads: (file: KitPath) => boolean;
}

/** The kit only bundles these scripts and styles. They act when a test opens a browser. */
export const BROWSER_CODE = 'harness/site/page';

/**
 * The grader always loads these places, but few runs use them. A link from another part's file
 * with one of these words in its path counts only for a test that has one in its code.
 */
export const TOPICS: Readonly<Record<KitPath, RegExp>> = {
  'harness/tutor/quiz': /quiz|exam(?!ple)|interview|question/i,
  'docs/unit-tests.md': /similar/i,
};

export const READERS: readonly Readers[] = [
  // These get their lists of files from git, from the parts or from a fixture.
  {specs: ['house/pages.spec.ts', 'house/lint.long.spec.ts', 'parts'], reads: () => true},
  {
    specs: [
      'compatibility/former-exports.spec.ts',
      'compatibility/former-paths.spec.ts',
      'compatibility/imports.long.spec.ts',
      'grade/run/kit-digest.spec.ts',
    ],
    reads: file => /^(harness|tests)\/.*(?<!\.spec)\.[jt]s$/.test(file),
  },
  // These search a whole students' copy.
  {
    specs: ['handout/copy-files.long.spec.ts', 'handout/no-solutions.long.spec.ts'],
    reads: file => findOwner(file)?.part.audience === 'students',
  },
  // The kit itself reads the students' pages.
  {
    specs: [
      'handout', 'chapters/book.spec.ts', 'site/site.long.spec.ts', 'site/chapters.long.spec.ts',
    ],
    reads: file => isLabPage(file) || allParts().some(({pages}) => pages?.includes(file)),
  },
  {
    specs: [
      'chapters', 'cli', 'freedoms', 'mutants/made/listed.spec.ts', 'progress', 'similarity',
      'site',
    ],
    reads: isLabPage,
  },
  {
    specs: ['mutants/steps', 'mutants/made/named-first.long.spec.ts'],
    reads: file => /^labs\/(?!book\/)[^/]+\/(?!.*chapter)[^/]+\.md$/.test(file),
  },
  // These also check the text of bundles, without a browser.
  {specs: ['site', 'grade/reports/html'], reads: file => liesIn(file, BROWSER_CODE)},
  // These get their labs from tables, from stored runs or from earlier releases.
  {
    specs: [
      'alternatives/electives.long.spec.ts',
      'compatibility/copied-tests.long.spec.ts',
      'compatibility/copied-words.long.spec.ts',
      'compatibility/former-titles.long.spec.ts',
      'compatibility/skeletons.long.spec.ts',
      'compatibility/student-files.long.spec.ts',
      'compatibility/student-types.long.spec.ts',
      'compatibility/tokens.long.spec.ts',
      'freedoms',
      'mutants/made/listed.spec.ts',
      'mutants/made/made.long.spec.ts',
      'mutants/points.long.spec.ts',
      'picture/recordings.long.spec.ts',
      'play/lectures.long.spec.ts',
      'site/lectures',
    ],
    reads: isOfElective,
  },
  {specs: ['compatibility'], reads: file => liesIn(file, 'harness/former')},
];

/**
 * These files in `tests/kit/` name a whole top folder, but only to copy, hash or index it. A long
 * spec that uses one depends on the files that it runs, and not on that whole folder.
 */
export const COPIERS: readonly string[] = [
  'site/built-site.ts',
  'mutants/own-texts.ts',
  'house/rules-in-code.ts',
  'compatibility/kit-with-tests.ts',
];

function isOfElective(file: KitPath): boolean {
  return allLabs().some(lab =>
    lab.elective !== undefined && placesOf(lab).some(place => liesIn(file, place)));
}

/** Lists the folders from which the kit loads a lab's files by their places. */
export function placesOf(lab: Lab): readonly KitPath[] {
  const homes = ['reference', 'skeleton', 'harness/guests', 'harness/protocols'];
  return [
    ...['labs', 'tests', 'tests/hidden'].map(parent => `${parent}/${folderOf(lab)}`),
    ...lab.elective === undefined ? [] : homes.map(home => `${home}/${lab.elective}`),
  ];
}

export function isLabPage(file: KitPath): boolean {
  return file === 'HANDOUT.md' || /^labs\/[^/]+\/(figures\/|[^/]+\.md$)/.test(file);
}
