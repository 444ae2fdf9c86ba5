/**
 * Samples of output that students' pages show, and what each of them comes from.
 *
 * Read next: sample-block.ts; page-samples.long.spec.ts, which makes them.
 */

/** One line of the output, or all lines from one to another: by words that they hold. */
export type Shown = string | readonly [from: string, to: string];

interface Sample {
  readonly page: string;
  readonly shown: readonly Shown[];
}

/** The output of a command. */
export interface CommandSample extends Sample {
  /** Text of the page that ends where the sample begins. */
  readonly behind: RegExp;
  readonly words: readonly string[];
  readonly mutant: string;
}

export const commandSamples: readonly CommandSample[] = [
  {
    page: 'README.md', behind: /^```\n(?=Problem 1)/m,
    words: ['test', 'election'], mutant: 'E1-votes-twice',
    shown: [
      ['Problem 1', 'it must be'], ['Why it matters', 'a majority.'],
      ['other problem', 'One vote per'], ['Suspects', 'earlier'],
    ],
  },
  {
    page: 'HANDOUT.md', behind: /^```text\n(?=Suspects)/m,
    words: ['test', 'commit'], mutant: 'R9-counts-old-terms',
    shown: [['Suspects', 'npm test']],
  },
];
