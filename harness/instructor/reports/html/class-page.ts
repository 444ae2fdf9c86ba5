/**
 * The class on one page: what needs a look, every submission, what to talk about, and figures.
 *
 * Promises: the counts of a lab add up to the number of students.
 * Read next: class-table.ts, talking-points.ts.
 */
import {settledPoints, sumOf} from '../../points/grade';
import type {Grade} from '../../points/grade';
import {momentInWords} from '../../points/lateness';
import {countLabStates, countStudents} from '../lab-states';
import {averageOf, barsOf, labFigures, medianOf, shareOf, totalsOf} from './class-figures';
import type {LabFigures} from './class-figures';
import {filters} from './class-filters';
import {attentionFirst, classTable} from './class-table';
import type {ClassView, Entry} from './class-view';
import {linkTo} from './class-view';
import type {Flag, FlagKind} from './flags';
import {FLAG_WORDS, flagTitle} from './flags';
import {histogram} from './histogram';
import type {Content} from './markup';
import {NOTHING, brief, countOf, html, joined, pointsText} from './markup';
import {page} from './page';
import {progressPart} from './progress-part';
import {talkingPoints} from './talking-points';
import {termSection} from './term-part';
import {whoIsWhere} from './who-is-where';

/** Of the flagged ones, how many of a kind are named one by one. */
const NAMED_AT_MOST = 12;

export function classPage(view: ClassView, footer: Content): string {
  const {entries, progress} = view;
  const isRenewed = progress !== undefined && !progress.isStopped;
  if (entries.length === 0) {
    return page({
      title: 'Grading is under way', footer, isRenewed,
      main: html`<h1>How the class did</h1>
${progressPart(progress)}`,
    });
  }
  const talk = talkingPoints(view);
  const title = headline(view);
  return page({
    title, footer, filters: filters(view), isRenewed,
    navigation: html`<a href="#submissions">All submissions</a>
<a href="#claims">What to talk about</a> <a href="#labs">Labs</a> <a href="#term">Over the term</a>
<a href="#how">How it was graded</a>`,
    main: html`<h1>${title}</h1>
${progressPart(progress)}
${tiles(view)}
${needsALook(view)}
<section class="rows" aria-labelledby="submissions"><h2 id="submissions">All submissions</h2>
<p class="quiet">What needs a look first, then from the lowest total up. A heading sorts by its
column.</p>
${classTable(view, attentionFirst(entries), {up: ''})}</section>
${talk.lead}
${talk.section}
${whoIsWhere(entries)}
${labsSection(entries)}
${termSection(view)}
${howItWasGraded(entries)}`,
  });
}

function headline({courseName, labs, latestLabs}: ClassView): string {
  const [first, ...others] = labs.filter(({lab}) => latestLabs.includes(lab));
  let subject = 'How the class did';
  if (first !== undefined && others.length === 0) subject = `Lab ${first.lab} · ${first.title}`;
  else if (latestLabs.length < labs.length) subject = `Labs ${latestLabs.join(', ')}`;
  return courseName === undefined ? subject : `${brief(courseName, 120)}: ${subject}`;
}

/** The grade as if the term had only these labs; none if it has no points in them. */
function narrowedTo(labs: ClassView['labs'], grade: Grade): readonly Grade[] {
  const own = labs.filter(({lab}) => settledPoints(grade, lab) !== undefined);
  return own.length === 0 ? [] : [{
    ...grade,
    total: own.reduce((sum, {lab}) => sum + settledPoints(grade, lab)!, 0),
    pointsMost: sumOf(own, 'pointsMost'),
  }];
}

function tiles({entries, labs, latestLabs, unreached = []}: ClassView): Content {
  const all = entries.map(({grade}) => grade);
  const everybody = [...all, ...unreached];
  const latest = labs.filter(({lab}) => latestLabs.includes(lab));
  const grades =
    latest.length < labs.length ? all.flatMap(grade => narrowedTo(latest, grade)) : all;
  const {values, most} = totalsOf(grades);
  const full = countStudents(grades.filter(grade => shareOf(grade) >= 1));
  const tile = (name: string, value: Content): Content => (
    html`<div><dt>${name}</dt><dd>${value}</dd></div>`
  );
  const of = most === undefined ? '% of the possible points' : ` of ${pointsText(most)}`;
  return html`<dl class="tiles">
${tile('students', countStudents(everybody))}
${[...countLabStates(everybody, latestLabs)].map(([state, count]) => tile(state, count))}
${tile('median', html`${rounded(medianOf(values), most)}<small>${of}</small>`)}
${tile('lowest and highest', html`${rounded(Math.min(...values), most)}<small> to </small>${
  rounded(Math.max(...values), most)}${most === undefined ? html`<small>%</small>` : ''}`)}
${tile('with all points', full)}
</dl>`;
}

/** Points as they are, per cents without a fraction. */
function rounded(value: number, most: number | undefined): string {
  if (!Number.isFinite(value)) return '–';
  return most === undefined ? String(Math.round(value)) : pointsText(value);
}

function needsALook({entries, common, matters}: ClassView): Content {
  const kinds = Object.keys(FLAG_WORDS) as FlagKind[];
  const items = kinds.flatMap(kind => {
    const flagged = entries.flatMap(entry =>
      entry.flags.filter(flag => flag.kind === kind).map(flag => ({entry, flag})));
    const named = flagged.slice(0, NAMED_AT_MOST).map(({entry, flag}) =>
      html`<li>${badge(flag)} ${linkTo(entry, '')}: ${brief(flag.text, 240)}</li>`);
    const more = flagged.length - named.length;
    return more === 0 ? named : [...named, html`<li>${badge({kind})} ${more} more, first in
<a href="#submissions">all submissions</a></li>`];
  });
  const forAll = common.map(({kind, text}) => html`<li>${badge({kind})} all submissions: ${text};
a hostile one could have meddled with its score</li>`);
  if (items.length + forAll.length + matters.length === 0) {
    return html`<p><span class="good" aria-hidden="true">✔</span> Nothing needs a look: none was
refused, the grader made no error, and the sandbox was secure.</p>`;
  }
  return html`<section class="flags" aria-labelledby="look"><h2 id="look">Needs a look</h2>
<ul>${matters.map(matter => html`<li>${brief(matter, 1000)}</li>`)}
${forAll}${items}</ul></section>`;
}

function badge(flag: Omit<Flag, 'text'>): Content {
  return html`<span class="flag">${FLAG_WORDS[flag.kind].mark} ${flagTitle(flag)}</span>`;
}

function labsSection(entries: readonly Entry[]): Content {
  const figures = labFigures(entries.map(({grade}) => grade));
  if (figures.length === 0) return NOTHING;
  const grades = entries.map(({grade}) => grade);
  const {values, most} = totalsOf(grades);
  const shares = grades.filter(grade => settledPoints(grade) !== undefined)
    .filter(({pointsMost: of}) => of > 0).map(shareOf);
  const unit = most === undefined ? '% of the possible points' : ` of ${pointsText(most)}`;
  return html`<section aria-labelledby="labs"><h2 id="labs">How each lab went</h2>
<p class="quiet small">How many submissions have which share of the points, in per cent, after
lateness and adjustments. In a course, a lab that was due and not handed in counts as 0. Other labs
without a grade are left out. A group has one score.</p>
<ul class="cards"><li class="card"><h3>In total</h3>
<p>median <strong>${rounded(medianOf(values), most)}</strong>${unit}, average ${
  rounded(averageOf(values), most)}, of ${countOf(values.length, 'score')}</p>
${histogram(barsOf(shares, 5), {label: 'Total', stepWidth: 40})}</li>
${figures.map(labCard)}</ul></section>`;
}

function labCard(figures: LabFigures): Content {
  const {lab, points, median, average, full, notBegun, stoodIn, missed = 0} = figures;
  const shares = points.map(one => lab.pointsMost === 0 ? 0 : one / lab.pointsMost);
  const notes: Content[] = [`${full} with all points`];
  if (missed > 0) notes.push(`${missed} missed, as 0`);
  if (notBegun > 0) notes.push(`${notBegun} not begun`);
  if (stoodIn > 0) notes.push(`${stoodIn} better on stand-ins`);
  return html`<li class="card"><h3>Lab ${lab.lab} · ${lab.title}</h3>
<p>median <strong>${pointsText(median)}</strong> of ${pointsText(lab.pointsMost)}, average ${
  pointsText(average)}, of ${countOf(points.length, 'score')}</p>
${histogram(barsOf(shares, 5), {label: `Lab ${lab.lab}`, stepWidth: 40})}
<p class="quiet">${joined(notes.map(note => html`<span class="count">${note}</span>`), ' ')}</p>
</li>`;
}

function howItWasGraded(entries: readonly Entry[]): Content {
  const grades = entries.map(({grade}) => grade);
  const distinct = (values: readonly string[]): string => [...new Set(values)].join(', ');
  const times = grades.flatMap(({times: one}) => one ?? []);
  const starts = times.map(({startedAt}) => startedAt).sort();
  const seconds = times.map(({wallSeconds}) => wallSeconds);
  const facts: (readonly [string, Content])[] = [
    ['Kit', distinct(grades.map(({kit}) => kit))],
    ['Policy', html`<code>${distinct(grades.map(({policy}) => policy))}</code>`],
    ['Sandbox', distinct(grades.filter(({handedInNothing}) => handedInNothing !== true)
      .map(({sandbox: {tier, name, isSecure}}) => (
        `tier ${tier}, ${name}${isSecure ? '' : ' (not fully secure)'}`
      )))],
    ...times.length === 0 ? [] : [
      ['Graded', `begun ${dateOf(starts[0])}, the last submission ${dateOf(starts.at(-1))}`],
      ['Took', `${Math.round(medianOf(seconds))} s for the middle submission, `
        + `${Math.round(Math.max(...seconds))} s for the longest`],
    ] as const,
  ];
  return html`<section aria-labelledby="how"><h2 id="how">How it was graded</h2>
<dl class="facts">${facts.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>
</section>`;
}

function dateOf(iso = ''): string {
  return momentInWords(brief(iso, 40));
}
