/**
 * The look of a student's page: tabs without a script, and the cards beside the code.
 *
 * Read next: ../page-style.ts; ../code/code-style.ts.
 */
import {CODE_STYLE} from '../code/code-style';

/** CSS cannot pair a link with its target, so each position gets a rule. */
const TABS_MAX = 20;
const CHOSEN = ':is(#tabs > :target, #tabs > * :target)';

function chosenLinks(): string {
  return Array.from({length: TABS_MAX}, (_, index) => `:nth-child(${index + 1})`)
    .map(nth => `body:has(#tabs > ${nth}:target, #tabs > ${nth} :target) #tab-links > ${nth}`)
    .join(',\n');
}

/** A browser without :has shows all tabs, and so does paper. */
const TABS = `
#tab-links { display: contents; }
section.tab { scroll-margin-top: 100vh; }
@media screen { @supports selector(:has(*)) {
section.tab:not(:target, :has(:target), .opening), body:has(${CHOSEN})
  section.opening:not(:target, :has(:target)) { display: none; }
body:not(:has(${CHOSEN})) a.opening, ${chosenLinks()} { color: var(--ink); font-weight: 600; }
} }
`;

const LAYOUT = `
section.tab { display: grid; grid-template-columns: minmax(0, 1fr); }
.story { max-width: 820px; padding: 18px 28px 28px; }
.story h2 { margin: 0; font-size: 27px; line-height: 1.2; letter-spacing: -.01em; }
.notices { margin: 0; padding: 0; list-style: none; }
.notices li { padding: 8px 28px; border-bottom: 1px solid var(--line); background: var(--wrote); }
.notices .refused { background: var(--bad-ground); }
.code { border-top: 1px solid var(--line); }
.quote { margin: 8px 0; border: 1px solid var(--line); border-radius: 8px; overflow: hidden; }
@media screen and (min-width: 1000px) {
  section.tab:has(> .code) { grid-template-columns: minmax(0, 44fr) minmax(0, 56fr); }
  .code { position: sticky; top: 0; height: 100vh; overflow: auto; border-top: 0;
    border-left: 1px solid var(--line); outline-offset: -2px; }
  section.tab:has(> .code) .quote { display: none; }
}
@media (max-width: 720px) {
  .story { padding: 14px 16px 20px; }
  .story h2 { font-size: 22px; }
  .notices li { padding-inline: 16px; }
}
`;

const CARDS = `
.card { margin: 16px 0; }
.card > summary { list-style: none; }
.card > summary::-webkit-details-marker { display: none; }
.card h3 { display: inline; margin: 0; font-size: 19px; line-height: 1.3; }
details.card:not([open]) > summary::after { content: ' Show'; color: var(--accent);
  font-size: 14px; }
details.card:not([open]) h3 { font-size: 16px; }
.command { -webkit-user-select: all; user-select: all; }
.sums { max-width: 560px; margin: 10px 0; }
.sums tbody th { font-weight: 400; }
.sums tfoot :is(th, td) { border-bottom: 0; font-weight: 700; }
.sums .reason { white-space: pre-line; }
.attempts { padding-left: 22px; }
.attempts li { margin: 8px 0; }
.comment > ul { margin-bottom: 0; padding-left: 20px; }
.fold .fold { margin: 4px 0; font-size: 14px; }
.fold .fold > summary { color: var(--ink); }
`;

export const STUDENT_STYLE = [CODE_STYLE, LAYOUT, TABS, CARDS].join('');
