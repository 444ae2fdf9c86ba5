/**
 * The tests that CI never runs, each with its reason.
 *
 * A test belongs here only if it needs a heavy program, measures a figure, or has no form under ten
 * CPU seconds. The times are rough, and come from a machine with two cores.
 * Read next: house/full-size-only.spec.ts, which keeps this list complete.
 */

interface LeftOutTests {
  /** The path from tests/kit/. */
  readonly file: string;
  /** The titles as they are written in the calls of `itAtFullSize`. */
  readonly titles: readonly string[];
  readonly reason: string;
}

const WITH_HEAVY_PROGRAM: readonly LeftOutTests[] = [
  {
    file: 'grade/recipes/clusters.long.spec.ts',
    titles: ['grade on a real Slurm, also in a course'],
    reason: 'It needs Slurm.',
  },
  {
    file: 'grade/recipes/containers.long.spec.ts',
    titles: [
      'is graded by the Job, with a part killed',
      'is graded by one job as process 1',
      'is graded by the docker line after a stop',
      'is graded on tier 1 with privileges',
      'is graded without any capability',
    ],
    reason: 'They need runc, and the right to start containers.',
  },
  {
    file: 'handout/vs-code.long.spec.ts',
    titles: ['marks a failing step, debugs it, and forgets it once it is fixed'],
    reason: 'It needs code-server, which is VS Code in a browser.',
  },
  {
    file: 'extras/site/site.long.spec.ts',
    titles: ['runs and saves work, off the network'],
    reason: 'It needs Firefox.',
  },
];

const FIGURES: readonly LeftOutTests[] = [
  {
    file: 'mutants/drafts/drafts.long.spec.ts',
    titles: ['gets one screen in every step, and the right name as often as before'],
    reason: 'It measures the diagnosis on 100 drafts. CI tries one draft.',
  },
  {
    file: 'mutants/made/named-first.long.spec.ts',
    titles: ['has the mistake about as often as recorded, in ${group.name}.'],
    reason: 'It measures the diagnosis on generated mutants. CI tries a few of them.',
  },
  {
    file: 'mutants/slips.long.spec.ts',
    titles: ['fits one screen, and its first name is right about as often as recorded'],
    reason: 'It measures the diagnosis on beginners\' mistakes. CI tries one of them.',
  },
  {
    file: 'feedback/picture/failure-page.long.spec.ts',
    titles: ['opens 100,000 steps in a second of browser time, from under 5 MB'],
    reason: 'It measures how long a large page takes to open.',
  },
  {
    file: 'protocols/own-raft/search.long.spec.ts',
    titles: ['are about as many generated mutants as recorded'],
    reason: 'It measures how many of 100 mutants lab 12 catches.',
  },
  {
    file: 'tutor/quiz/solutions.long.spec.ts',
    titles: [
      'have right answers that look like the wrong ones',
      'have no answer that is often right',
    ],
    reason: 'They measure how often a guess is right, which takes hundreds of questions.',
  },
];

const WITHOUT_SMALL_FORM: readonly LeftOutTests[] = [
  {
    file: 'compatibility/manual/guides.long.spec.ts',
    titles: ['lead through a first term'],
    reason: 'One guide takes 22 CPU seconds, even if it grades only one scenario.',
  },
  {
    file: 'extras/go-labs/go-labs.long.spec.ts',
    titles: ['quote the line of a deciding delay, and mark it in the replay'],
    reason: 'Its smallest form takes 18 CPU seconds.',
  },
  {
    file: 'extras/go-labs/go-labs.long.spec.ts',
    titles: ['get the same grade twice in the sandbox'],
    reason: 'It compiles Go\'s library again in the sandbox, and takes 93 CPU seconds.',
  },
  {
    file: 'gradebook/reports/formats/classroom.long.spec.ts',
    titles: ['let a student practise, and keep the zip of hand-in out of the repository'],
    reason: 'It makes a students\' copy, and takes 13 CPU seconds with only lab 1.',
  },
  {
    file: 'grade/recipes/clusters.long.spec.ts',
    titles: ['grade by the Job\'s command and image'],
    reason: 'It takes 15 CPU seconds with one student, one lab and one part.',
  },
  {
    file: 'grade/recipes/matrix.long.spec.ts',
    titles: ['publish the site of a course from what is committed'],
    reason: 'It makes a release and a site, and takes 16 CPU seconds with only lab 1.',
  },
  {
    file: 'gradebook/commands/grade/samples.long.spec.ts',
    titles: ['gets whole points for what is right, on all scenarios'],
    reason: 'Whole points need every scenario. CI grades the same class on a few scenarios.',
  },
  {
    file: 'install/own-lab.long.spec.ts',
    titles: ['leaves npm run check green', 'leaves npm test green'],
    reason: 'Each checks a whole copy of the kit, which takes minutes.',
  },
  {
    file: 'install/own-lab.long.spec.ts',
    titles: ['is in a proven copy and a learner\'s, and lets a site be made'],
    reason: 'The quick proof of a copy alone takes 18 CPU seconds.',
  },
  {
    file: 'mutants/mutants.long.spec.ts',
    titles: ['break each of their rules in the usual run too'],
    reason: 'It compares CI\'s sample with a run of every mutant on all its scenarios.',
  },
  {
    file: 'extras/site/engine/console/parity.long.spec.ts',
    titles: ['the points after a zip is opened, and after another lab\'s file is reset'],
    reason: 'Points need whole labs, on the site and at a terminal. That takes 37 CPU seconds.',
  },
  {
    file: 'extras/site/page/steps/short-way.ts',
    titles: ['that its steps alone finish'],
    reason: 'The browser must test every lab of the way, which takes 31 CPU seconds.',
  },
];

export const FULL_SIZE_ONLY = [...WITH_HEAVY_PROGRAM, ...FIGURES, ...WITHOUT_SMALL_FORM];
