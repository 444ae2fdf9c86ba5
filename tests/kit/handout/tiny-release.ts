/** The files of a tiny students' copy, for tests of its history. */

/** Release N adds lab N, changes the first line of the page, and renames a file. */
export function filesOfRelease(number: number): Map<string, Buffer> {
  const labs = Array.from({length: number}, (_, n) => n + 1);
  return new Map([
    ['package.json', JSON.stringify({flotilla: {kit: '0.2.0', role: 'student'}})],
    ['HANDOUT.md', `Labs ${labs.join()}\n\nOne.\nTwo.\nThree.\n`],
    ['harness/cli/flotilla.js', ''], [`harness/only-in-${number}.ts`, `// ${number}\n`],
    ...labs.flatMap(lab => [
      [`labs/${lab}-lab/lab.ts`, ''], [`skeleton/lab-${lab}.ts`, `// Lab ${lab}.\n`],
      [`skeleton/releases/release-${lab}.md`, `- New: lab ${lab}, a lab.\n`],
    ]),
  ].map(([file, text]) => [file!, Buffer.from(text!)]));
}
