/**
 * The pages of a student's copy: HANDOUT.md for the labs that are there, and a README that is
 * theirs.
 *
 * HANDOUT.md is the instructor's to edit. So nothing here relies on its words. Comments below its
 * headings mark the sections that a copy may lack or change: start, way, labs, play, quiz, hunt,
 * cluster, course. Rows and paragraphs that lead to a lab which is left out go, and examples name a
 * lab that is there.
 * Read next: copy-files.ts.
 */
import {isAsked} from '../../tutor/quiz/question-sources';
import {folderOf, isPlayed, isSearched} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {kitBuild} from '../../parts/build';
import {TEST_COMMAND, readTestCommand} from '../../feedback/progress/command-reader';
import {SHORT_WAY} from '../../feedback/progress/ways';
import {writeTestCommand} from '../../system/test-command';
import {assistantNote} from './assistant-page';
import {CONTENTS_PAGE, findBookPage} from '../book/book-pages';
import {
  absentLabs, filesOf, huntedIn, isUnlocked, listUnhuntedLabs, neededFiles, scoringOf,
} from '../choice';
import type {Choice} from '../choice';
import {withCourseCap, withCourseTable, withStepPoints} from './course-pages';
import {stillToWrite} from '../finished-files';
import {ANSWER, MARK} from './page-checks';
import {HANDOUT, readPageSource} from './page-sources';
import {hasCluster} from '../student-package';

const NEEDS_SERVERS = /flotilla (explore|play(?! model))|test (-- )?mine/;
const TEST_COMMANDS = new RegExp(TEST_COMMAND, 'g');
/** A link to a lab that the copy lacks becomes its text. book/ decides about its chapter. */
const LINK_TO_LAB = /\[([^\]]+)\]\(\.\.\/(\d[\w-]*)\/([^)#]*)[^)]*\)/g;
/** A whole paragraph that links to the handout's section on the short way. */
const ABOUT_SHORT_WAY = /(?<=\n\n)(?:.+\n)*.*HANDOUT\.md#the-short-way\).*\n(?:.+\n)*\n/g;
/** A page at which the two ways part ends with a paragraph for each. */
const NEXT_BY_WAY = /^(Next \w+ \[the short way\].*\n(?:.+\n)*)\nNext: (.*\n)/m;
/** The warm-up ends with this line. */
const NEXT_IS_LAB_1 = /^Next: \[.*\]\(\.\.\/1-log\/README\.md\)/m;
/** The lab that examples of commands are about. */
const EXAMPLE = 'election';
/** These are that lab's other names. A course's own copy of the handout may also list a file. */
const OTHER_NAMES = /`\d`(?:,| and) `\d-\w+`(?: and `\w+` \(a file\))?/;
/** Of a table that has nothing to say. */
const HEADER_ROWS = 2;
const ABOUT_CHAPTERS = `
The steps link to the parts of [the book](${CONTENTS_PAGE}) that they need. So
[the introduction](labs/warm-up/chapter.md) and [the Raft paper](https://raft.github.io/raft.pdf)
can wait.
`;
const SHORT_WAY_OFFER = `
[The short way](HANDOUT.md#the-short-way) leads to a real cluster in about 150 lines, and an
estimated 18 to 30 hours. It takes lab 1 up to step 4, labs 3 to 5, and lab 6 up to step 3.
`;
const UPDATING_ALONE = `
## Updating

Commit your work. Then update the kit that made this copy, and run
\`npx flotilla handout --out FOLDER\` there, with this copy's folder. Your files in \`skeleton/\`
stay as they are. Afterwards, run \`npm ci\` here.

If this copy came from a website, unzip the new one in another place. Then copy the files that you
have edited into its \`skeleton/\`.
`;
const IN_A_COURSE = `
## Handing in

\`npx flotilla hand-in\` packs your files into the zip that you upload.

## Updating

New labs, corrected tests and new dates come as releases. A release never changes a file that you
have in \`skeleton/\`. The files in \`skeleton/releases/\` say what each one brought.

**With git.** Commit your work. Then:

\`\`\`
git pull --no-rebase --no-edit
npm ci
\`\`\`

If your repository is your own, or was made from a template, replace the first command with
\`npx flotilla update ADDRESS\`, and give the address of the course's repository. If git objects to
a file outside \`skeleton/\`, you or npm have changed that file. Undo the change
(\`git restore package-lock.json\`), and try again.

**With the zip.** Unpack the newest zip over your copy, so that its files replace those of the same
name. Then run \`npm ci\` and \`npm test\`. The first run adds the new labs' files to \`skeleton/\`
and removes the kit's outdated ones. You may skip releases, and you may also start with this zip.
`;

export function handoutPage(choice: Choice): string {
  const source = readPageSource(HANDOUT, choice).toString('utf8');
  const scoring = scoringOf(choice);
  const page = withCourseCap(withStepPoints(source, scoring), scoring);
  let text = withCourseTable(page, choice.course, choice.labs);
  if (!offersShortWay(choice)) text = withoutSections(text, 'way');
  const isWhole = absentLabs(choice).length === 0 && notes(choice) === '' &&
    listUnhuntedLabs(choice).length === 0;
  const copy = isWhole ? text : introduction(text, choice).split(/^(?=## )/m)
    .map(section => sectionFor(choice, section)).join('').replace(/\n+$/, '\n');
  return forReader(copy, choice).replaceAll(MARK, '');
}

/** Someone who learns alone gets no sections or remarks about a course. */
function forReader(page: string, {isSelfStudy}: Choice): string {
  if (isSelfStudy !== true) return page;
  return withoutSections(page, 'course')
    .replaceAll(/,\sif\syour\scourse\scounts\sthem|\sthat\syour\scourse\s\w+(?=\.)/g, '')
    .replaceAll(/^\*\*.*your course[^]*?\n\n/gm, '')
    .replace(/\n+$/, '\n');
}

function withoutSections(page: string, mark: string): string {
  return page.split(/^(?=## )/m)
    .filter(section => !section.includes(`\n<!-- ${mark} -->\n`))
    .join('');
}

/** A lab's page without the steps that need what this copy does not have. */
export function labPage(text: string, choice: Choice): string {
  const {hasAnswers = choice.isSelfStudy === true} = choice;
  let page = hasAnswers ? text : text.replaceAll(ANSWER, '');
  if (choice.guidance === 'less') page = withoutFoldedRules(page);
  if (!offersShortWay(choice)) page = page.replaceAll(ABOUT_SHORT_WAY, '');
  return forReader(page, choice).split(/^(?=#{2,3} )/m)
    .map(step => step.startsWith('## What comes next') ? withStartingLab(step, choice) : step)
    .filter(step => hasCluster(choice) || !step.includes('\n<!-- cluster -->\n'))
    .map(step => step.startsWith('## Now see yours') ? endingFor(choice, step) : step)
    .join('').replaceAll(MARK, '')
    .replace(LINK_TO_LAB, (link, label: string, folder: string, name: string) => {
      const isAbsent = absentLabs(choice).some(lab => folderOf(lab) === folder);
      return isAbsent && findBookPage(`labs/${folder}/${name}`) === undefined ? label : link;
    });
}

/** A course's copy has only the full order. */
function offersShortWay({labs, isSelfStudy}: Choice): boolean {
  if (isSelfStudy !== true) return false;
  return SHORT_WAY.every(part => labs.some(({number}) => number === part.lab));
}

/** A page's ending offers only commands and labs that the copy has. */
function endingFor(choice: Choice, section: string): string {
  let ending = section.replace(/^- `npx flotilla hunt (\w*).*\n/m, (line, word: string) =>
    (huntedIn(choice).some(({name, number}) => [name, `${number}`].includes(word)) ? line : ''));
  if (!hasCluster(choice)) ending = ending.replace(/^- `npm run cluster .*\n/m, '');
  const [nextLine = ''] = /^Next: .*/m.exec(ending) ?? [];
  const isNextAbsent = absentLabs(choice).some(lab => nextLine.includes(`(../${folderOf(lab)}/`));
  if (isNextAbsent) {
    ending = ending.replace(/^Next: \[(.*)\].*$/m, 'Next: $1, if your course hands it out.');
  }
  return withOwnWayLast(ending, choice);
}

/** The other way's line stays, because a learner can change ways and keep the same pages. */
function withOwnWayLast(ending: string, {beginsOnShortWay}: Choice): string {
  return ending.replace(NEXT_BY_WAY, (_both, short: string, nextLab: string) => {
    const full = `Next in the full order: ${nextLab}`;
    return beginsOnShortWay === true ? `${full}\n${short}` : `${short}\n${full}`;
  });
}

/** The questions above the rules stay. */
function withoutFoldedRules(page: string): string {
  return page.replaceAll(/<details>\s*<summary>The rule<\/summary>[^]*?<\/details>/g, '');
}

/** Empty if the section is about something that this copy does not have. */
function sectionFor(choice: Choice, section: string): string {
  const isMarked = (mark: string): boolean => section.includes(`\n<!-- ${mark} -->\n`);
  const hasTimingCluster = choice.labs.some(({name}) => name === 'timing');
  if (isMarked('cluster') && !hasCluster(choice) && !hasTimingCluster) return '';
  if (isMarked('play') && !choice.labs.some(isPlayed)) return '';
  if (isMarked('quiz') && !choice.labs.some(isAsked)) return '';
  if (isMarked('hunt') && huntedIn(choice).length === 0) return '';
  const begun = isMarked('start') ? startSection(section, choice) : section;
  const rest = withoutAbsentLabs(withExamples(begun, choice), choice);
  return isMarked('labs') ? rest + notes(choice) : rest;
}

/** Whoever gets electives alone writes no Raft. */
function introduction(text: string, {labs}: Choice): string {
  if (labs.some(({elective}) => elective === undefined)) return text;
  return `# Your labs

The kit tests your code in a simulated network. It loses and delays messages, and crashes servers.
Any run can be repeated exactly.

${text.slice(text.indexOf('## '))}`;
}

/** Students start with the first core lab, even if the copy has lab 0. */
function startingLab({labs}: Choice): Lab | undefined {
  return labs.find(({elective}) => elective === undefined) ?? labs[0];
}

/** The warm-up leads to the copy's first lab, which need not be lab 1. */
function withStartingLab(ending: string, choice: Choice): string {
  const first = startingLab(choice);
  if (first === undefined || first.number === 1) return ending;
  const link = `[Lab ${first.number}: ${first.title}](../${folderOf(first)}/README.md)`;
  return ending.replace(NEXT_IS_LAB_1, () => `Next: ${link}`);
}

/** The first lab of the copy in place of the one that the page shows. */
function startSection(section: string, choice: Choice): string {
  const first = startingLab(choice);
  if (first === undefined) return section;
  return section.replace(/labs\/\d[\w-]*\/README\.md/g, `labs/${folderOf(first)}/README.md`);
}

function withExamples(text: string, choice: Choice): string {
  const {labs} = choice;
  const shown = labs.at(-1);
  const withHunt = text.replace(/(flotilla hunt )commit\b/g,
    `$1${huntedIn(choice).at(-1)?.name ?? ''}`);
  if (absentLabs(choice).length === 0) return withHunt;
  const section = withHunt.replace(/(npm run coverage -- )\w+/g, `$1${labs[0]?.name ?? ''}`)
    .replace(/(flotilla explore )\w+/g,
      `$1${(labs.findLast(isSearched) ?? labs.findLast(isPlayed))?.name ?? ''}`)
    .replace(/(flotilla quiz )election\b/g, `$1${labs.findLast(isAsked)?.name ?? ''}`)
    .replace(/(flotilla play )election\b/g, `$1${playedIn(labs)?.name ?? ''}`);
  if (shown === undefined || labs.some(({name}) => name === EXAMPLE)) return section;
  const firstPart = shown.parts?.[0];
  const unit = firstPart === undefined ? shown.name : `${shown.number}${firstPart.letter}`;
  const withShownLab = (command: string): string => {
    const {words, options} = readTestCommand(command)!;
    if (words[0] !== EXAMPLE) return command;
    return command.replace(EXAMPLE, options.has('step') ? unit : shown.name);
  };
  return section
    .replaceAll(new RegExp(`${EXAMPLE}( --step \\d+)`, 'g'), `${unit}$1`)
    .replaceAll(TEST_COMMANDS, withShownLab)
    .replace(OTHER_NAMES, `\`${shown.number}\` and \`${folderOf(shown)}\``);
}

/** The lab that a person plays with first: elections, if they are there. */
function playedIn(labs: readonly Lab[]): Lab | undefined {
  return labs.find(({name}) => name === EXAMPLE) ?? labs.findLast(isPlayed);
}

/** Drops rows of tables, and paragraphs, that lead to what is not here. */
function withoutAbsentLabs(section: string, choice: Choice): string {
  const absent = absentLabs(choice);
  const isOf = (lab: Lab, text: string): boolean => text.includes(`labs/${folderOf(lab)}/`) ||
    (lab.parts ?? []).some(({letter}) =>
      new RegExp(`test (-- )?${lab.number}${letter}`).test(text));
  const isGone = (text: string): boolean => absent.some(lab => isOf(lab, text)) ||
    (!hasCluster(choice) && text.includes('npm run cluster')) ||
    (!choice.labs.some(isPlayed) && NEEDS_SERVERS.test(text)) ||
    (choice.labs.every(lab => lab.isFromScratch === true) && text.includes('play model')) ||
    (huntedIn(choice).length === 0 && text.includes('flotilla hunt')) ||
    (!choice.labs.some(({name}) => name === EXAMPLE) && text.includes('play figure-'));
  const isTable = (part = ''): boolean => part.trimStart().startsWith('|');
  const rowsOf = (table: string): readonly string[] =>
    table.split('\n').filter(row => !isGone(row)).map(row => withoutElectives(row, choice));
  const hasRows = (table: string): boolean =>
    rowsOf(table).filter(row => row.startsWith('|')).length > HEADER_ROWS;
  return section.split(/\n(?=\n)/).flatMap((part, n, parts) => {
    if (isTable(part)) return hasRows(part) ? [rowsOf(part).join('\n')] : [];
    const next = parts[n + 1] ?? '';
    // The paragraph above a table says what the table is about.
    const introducesNothing = isTable(next) && !hasRows(next) && !part.trimStart().startsWith('#');
    return isGone(part) || introducesNothing ? [] : [part];
  }).join('\n').replace(/\n*$/, '\n\n');
}

/** Rows of commands end with what holds for electives. */
function withoutElectives(row: string, {labs}: Choice): string {
  return labs.some(({elective}) => elective !== undefined)
    ? row : row.replace(/ except electives| Electives \d[^|]*(?= \|)/, '');
}

/** What a student should know of a copy that is not the whole course. */
function notes(choice: Choice): string {
  const lines = [...absentNotes(choice), ...unlockedNotes(choice)];
  return lines.length === 0 ? ''
    : `About this copy:\n\n${lines.map(line => `- ${line}`).join('\n')}\n\n`;
}

/** Nobody misses an elective. */
function absentNotes(choice: Choice): readonly string[] {
  const absent = absentLabs(choice).filter(({elective}) => elective === undefined);
  if (absent.length === 0) return [];
  const needed = neededFiles(choice);
  const list = absent.map(({number}) => number).join(', ').replace(/, (\d)$/, ' and $1');
  return [
    `${absent.length === 1 ? `Lab ${list} is` : `Labs ${list} are`} not part of this copy.`,
    ...needed.length === 0 ? [] : [
      `Your labs need some files of ${absent.length === 1 ? 'that lab' : 'those labs'}. ` +
      'They are\n' +
      '  in `harness/raft/finished/`, compiled.',
    ],
  ];
}

function unlockedNotes(choice: Choice): readonly string[] {
  return filesOf(choice.unlocked.map(({lab}) => lab)).map(({file, lab}) => ({file, lab}))
    .filter(({file}, n, all) => isUnlocked(choice, file) &&
      all.findIndex(one => one.file === file) === n)
    .map(({file, lab}) => {
      const left = stillToWrite(file, choice).map(name => `\`${name.replace(/^\w+\./, '')}\``);
      const [folder, use] = choice.setApart?.includes(`skeleton/${file}`) === true
        ? ['unlocked', 'to build on it, copy it over yours in `skeleton/`']
        : ['skeleton', 'read it, and build on it'];
      return `\`${folder}/${file}\` (lab ${lab.number}) is finished: ${use}.` +
        (left.length === 0 ? '' : `\n  Still to write in it: ${left.join(', ')}.`);
    });
}

export function studentReadme(choice: Choice): string {
  const core = choice.labs.filter(({elective}) => elective === undefined);
  const electives = choice.labs.filter(lab => !core.includes(lab));
  const rows = [...core, ...electives].map(lab => {
    const link = `[Lab ${lab.number}: ${lab.title}](labs/${folderOf(lab)}/README.md)`;
    const points = choice.course?.[lab.number]?.points ?? lab.points;
    const isOptional = choice.isSelfStudy === true && electives.includes(lab);
    return `- ${link}, ${isOptional ? 'optional' : `${points} points`}`;
  });
  return `# Flotilla

Three servers hold an election, and two of them win. See why:

\`\`\`
npm ci
${writeTestCommand({words: ['warm-up'], step: 1})}
\`\`\`

Add one line to \`skeleton/warm-up/vote.ts\`, and test again. [The warm-up](labs/warm-up/README.md)
has hints.

In VS Code, **Ctrl+Shift+B** (⇧⌘B on a Mac) tests on every save, and **F5** debugs the last failure.
At a terminal, \`${writeTestCommand({options: ['--watch']})}\` tests on every save too.

## The labs
${offersShortWay(choice) ? SHORT_WAY_OFFER : ''}
\`npx flotilla\` tells you what to do next. When you need them, [HANDOUT.md](HANDOUT.md) explains
the commands, and [TypeScript in ten minutes](docs/typescript.md) the language.
${core.length === 0 ? '' : ABOUT_CHAPTERS}
${rows.join('\n')}
${notes(choice) === '' ? '' : `\n${notes(choice).trimEnd()}\n`}
You edit files in \`skeleton/\`. Keep your copy private, so that others can solve the labs too.
${assistantNote(choice)}
This is kit ${kitBuild()} (\`npx flotilla --version\`). Mention it when you report a problem.
${choice.isSelfStudy === true ? UPDATING_ALONE : IN_A_COURSE}`;
}
