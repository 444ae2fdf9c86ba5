/**
 * One mistake of a class, with the code of everybody who made it.
 *
 * Promises: everybody is named. Students with the same lines share one excerpt. The page has no
 * points, so a change of points does not outdate it.
 * Read next: mistake-list.ts; ../code/submitted-code.ts.
 */
import type {CodePlace} from '../../../../feedback/failure/failure-card';
import {HIDDEN_CODE} from '../../anonymous-grade';
import {isAnonymous} from '../../anonymous-view';
import type {ClassMistake, MadeMistake} from '../../mistakes';
import {CLAIM_LENGTH_MAX} from '../../remarks';
import {showsMistake} from '../../shown-run';
import {findSuspects} from '../../suspects';
import {linkTo} from '../class-view';
import type {ClassView} from '../class-view';
import type {CodeFile} from '../code/code-file';
import {CODE_STYLE} from '../code/code-style';
import type {SubmittedCode} from '../code/submitted-code';
import type {Content} from '../markup';
import {NOTHING, brief, html, joined} from '../markup';
import {page} from '../page';
import {markedText, staffNote} from '../prose';
import {classHeader} from './class-page';
import {CLASS_STYLE} from './class-style';
import {listAnswers, mistakeFile} from './mistake-list';
import {hasRunForClass} from './run-page';
import {sendersInWords} from '../../senders';

/** Each excerpt costs a parse, so further students are only named. */
const EXCERPTS_MAX = 150;

export interface MistakeSetting {
  readonly view: ClassView;
  readonly code: SubmittedCode;
  /** Returns the same case with the long texts of its failures. */
  withTexts(made: MadeMistake): MadeMistake;
}

interface Excerpt {
  /** Excerpts with the same key are shown once. */
  readonly key: string;
  readonly content: Content;
}

export function mistakePage(mistake: ClassMistake, setting: MistakeSetting): string {
  const {view} = setting;
  const {title, lab, cases, grades, harm} = mistake;
  const entriesByGrade = new Map(view.entries.map(entry => [entry.grade, entry]));
  const excerpts = cases.map((made, position) => ({
    entry: entriesByGrade.get(made.grade)!,
    ...position < EXCERPTS_MAX ? findExcerpt(made, setting) : note('Their pages have the code.'),
  }));
  const groups = [...Map.groupBy(excerpts, ({key}) => key).values()]
    .sort((a, b) => b.length - a.length);
  const articles = groups.map(group => html`<article class="excerpt"><p>${
    joined(group.map(({entry}) => linkTo(entry, {up: '../', lab})), ', ')}</p>
${group[0]!.content}</article>\n`);
  const failures = cases.flatMap(made => made.failures);
  const example = failures.find(test => showsMistake(test, mistake)) ?? failures[0]!;
  return page({
    kit: view.kit, ...classHeader(view, {up: '../'}),
    title: brief(title, 200),
    style: CLASS_STYLE + CODE_STYLE,
    controls: !hasRunForClass(mistake) ? NOTHING
      : html`<a class="button" href="../${mistakeFile(mistake, 'run')}">Show in class</a>`,
    main: html`<h1>${brief(title, 200)}</h1>
<p class="lead">${sendersInWords(grades)} made this mistake in lab ${lab}.${
  harm === 'data' ? html` <span class="failed">It can lose data.</span>` : NOTHING}</p>
<p>For example: ${markedText(brief(example.reason ?? example.title, CLAIM_LENGTH_MAX))}</p>
<div id="answer" data-mistake="${mistake.id}">${commentPart(mistake, view)}</div>
<div class="excerpts">${articles}</div>`,
  });
}

function commentPart(mistake: ClassMistake, {courseName}: ClassView): Content {
  const answers = listAnswers(mistake);
  if (answers.length > 0) return answers.map(answer => staffNote('Your comment', answer));
  if (courseName === undefined) return NOTHING;
  return html`<p class="quiet">To answer all of them at once, run
<code>npx flotilla course open ${mistake.lab}</code>. Or run
<code>npx flotilla course sheet ${mistake.lab}</code>, and write a comment in the row
<code>${brief(mistake.id, 200)}</code>.</p>`;
}

function findExcerpt(made: MadeMistake, {code, withTexts}: MistakeSetting): Excerpt {
  if (isAnonymous(made.grade)) return note(HIDDEN_CODE);
  const labCode = code.ofLab(made.grade, made.lab);
  if (labCode === undefined) return note('The results do not have these files.');
  const {places, label} = findSuspects(made.lab, withTexts(made).failures);
  const quote = (place: CodePlace, remark: string): readonly Excerpt[] => {
    const file = labCode.open(place.file);
    return file?.hasLine(place.line) === true ? [quoteSuspect(file, place, remark)] : [];
  };
  const isGuess = label === 'Suspect (a guess)';
  const [first, ...rivals] = isGuess ? places : places.slice(0, 1);
  const quotes = [
    ...first === undefined ? [] : quote(first, isGuess ? 'a suspect (a guess)' : ''),
    ...rivals.flatMap(place => quote(place, 'another suspect')),
  ];
  if (quotes.length > 0) return joinExcerpts(quotes);
  return note('The grader names no function for this mistake. Their pages have all the code.');
}

function joinExcerpts(excerpts: readonly Excerpt[]): Excerpt {
  const excerptsByKey = Map.groupBy(excerpts, ({key}) => key);
  return {
    key: JSON.stringify([...excerptsByKey.keys()]),
    content: html`${[...excerptsByKey.values()].map(same => same[0]!.content)}`,
  };
}

function quoteSuspect(file: CodeFile, suspect: CodePlace, remark: string): Excerpt {
  const range = file.surroundings(suspect.line);
  // The whole excerpt is the suspect, unless the failure names one line of it.
  const marked = file.rangeOfPlace(suspect);
  const marks = {
    idPrefix: '', linked: new Set<number>(),
    suspect: marked.first === marked.last ? marked : undefined,
  };
  const label = remark === '' ? NOTHING : html` <span class="quiet">${remark}</span>`;
  return {
    key: `${file.name}\n${file.textOfRange(range)}`,
    content: html`<p class="small"><b translate="no">${brief(file.name, 200)}</b>${label}</p>${
      file.excerpt(range, marks)}`,
  };
}

function note(text: string): Excerpt {
  return {key: text, content: html`<p class="quiet small">${text}</p>`};
}
