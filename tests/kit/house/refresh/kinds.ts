/**
 * The kinds of generated files, and the specs that check and rewrite them.
 *
 * Released fixtures, baselines and measurements record the past, so no kind may match them.
 * Read next: fresh-files.ts, for such a spec; refresh.ts.
 */

export interface Kind {
  readonly holds: string;
  /** These globs start at the kit's root. */
  readonly files: readonly string[];
  /** These paths start at tests/kit/. */
  readonly specs: readonly string[];
}

/** The quick kinds come first. */
export const KINDS = {
  skeleton: {
    holds: 'the digests that tell the skeleton from a student\'s work',
    files: [
      'harness/grade/model/given-files.json', 'harness/extras/site/page/versions/given-texts.ts',
    ],
    specs: ['grade/engine/given-files.spec.ts',
      'extras/site/page/versions/given-texts.long.spec.ts'],
  },
  items: {
    holds: 'docs/items.md, which explains the kinds of items in course status',
    files: ['docs/items.md'],
    specs: ['house/items-page.spec.ts'],
  },
  builds: {
    holds: 'the builds of the reference that the grader recognises in a submission',
    files: ['harness/handout/pasted/shipped-builds.json'],
    specs: ['handout/pasted/shipped-builds.long.spec.ts'],
  },
  book: {
    holds: 'the book\'s contents, its list of questions, and the last line of each page',
    files: ['labs/**/*.md', 'docs/glossary.md'],
    specs: ['chapters/book.spec.ts'],
  },
  demo: {
    holds: 'the README\'s animation',
    files: ['docs/demo.svg'],
    specs: ['feedback/picture/demo.spec.ts'],
  },
  lectures: {
    holds: 'the recordings of the lectures',
    files: ['harness/tutor/play/recorded/*.json'],
    specs: ['tutor/play/lectures.long.spec.ts'],
  },
  figures: {
    holds: 'the book\'s figures',
    files: ['labs/*/figures/*.{svg,json}'],
    specs: ['chapters/figures.long.spec.ts'],
  },
  samples: {
    holds: 'the output that the students\' pages show',
    files: ['README.md', 'HANDOUT.md', 'labs/**/*.md'],
    specs: ['handout/page-samples.spec.ts', 'handout/page-samples.long.spec.ts'],
  },
  goldens: {
    holds: 'the stored texts of reports',
    files: ['tests/kit/{feedback/report,linearizability}/golden/*'],
    specs: [
      'feedback/report/lab-report.spec.ts', 'feedback/failure/render-failure.spec.ts',
      'feedback/failure/trace-columns.spec.ts',
      'feedback/failure/short-runs.long.spec.ts', 'linearizability/explain.spec.ts',
      'tutor/play/model/demonstrations.long.spec.ts',
    ],
  },
  made: {
    holds: 'the record of the scenarios that catch the generated mutants',
    files: ['tests/kit/mutants/made/{record,scenario-names}.json'],
    specs: ['mutants/made/made.long.spec.ts'],
  },
  rules: {
    holds: 'docs/rules.md, and the stored failures of written mutants',
    files: ['docs/rules.md', 'tests/kit/mutants/golden/*.txt'],
    specs: ['mutants/mutants.long.spec.ts'],
  },
  examples: {
    holds: 'the runs of mutants that graded pages show',
    files: ['harness/gradebook/reports/example-runs/*.json.br'],
    specs: ['gradebook/reports/example-runs.long.spec.ts'],
  },
} as const satisfies Readonly<Record<string, Kind>>;

export type KindName = keyof typeof KINDS;
