/**
 * How the page of `play` looks: the colours and lines of the pictures, by day and by night.
 *
 * Read next: report/picture-style.ts; page.ts.
 */
import {PICTURE_STYLE} from '../report/picture-style';

export const PLAY_STYLE = `${PICTURE_STYLE}
main { padding: 0 1.2rem 4rem; }
main section, main header { max-width: none; padding: 0; }
h1 { display: inline-block; margin: .6rem 1rem .4rem 0; }
h3 { margin: 0; font-size: 1.05rem; }
form { display: inline; }
button, input { font: inherit; font-size: 13px; color: var(--text); background: var(--ground);
  border: 1px solid var(--line); border-radius: 5px; padding: .2rem .55rem; min-height: 1.9rem; }
button { cursor: pointer; }
button:hover:not(:disabled) { border-color: var(--message); color: var(--message); }
button:disabled { opacity: .55; cursor: default; }
:focus-visible { outline: 3px solid var(--message); outline-offset: 1px; }
input { width: 9rem; margin-left: .25rem; }
nav { display: flex; flex-wrap: wrap; gap: .4rem; align-items: center; }
a { color: var(--message); }
.quiet { color: var(--quiet); font-weight: 400; }
header { position: sticky; top: 0; background: var(--ground); z-index: 2;
  border-bottom: 1px solid var(--line); }
.table { display: grid; grid-template-columns: minmax(0, 3fr) minmax(22rem, 2fr); gap: 1.5rem; }
@media (max-width: 70rem) { .table { grid-template-columns: minmax(0, 1fr); } }
ul.servers { display: grid; grid-template-columns: repeat(auto-fit, minmax(15rem, 1fr)); gap: .8rem;
  list-style: none; padding: 0; margin: 0; }
ul.servers.long { grid-template-columns: minmax(0, 1fr); }
.cut { color: var(--bad); font-size: 13px; }
li.server { border: 1px solid var(--line); border-left-width: 6px; border-radius: 8px;
  padding: .6rem .8rem; }
li.server.leading { border-left-color: var(--leader); border-left-width: 12px; }
li.server.rising { border-left-style: dashed; border-left-color: var(--rising); }
li.server.down { border-style: dotted; }
.role { font-weight: 400; color: var(--quiet); }
.leading .role { color: var(--leader); font-weight: 700; }
dl { display: flex; flex-wrap: wrap; gap: 0 .9rem; margin: .2rem 0; font-size: 13px; }
dl div { display: flex; gap: .3rem; }
dt { color: var(--quiet); }
dd { margin: 0; font-variant-numeric: tabular-nums; overflow-wrap: anywhere; }
ol.log { display: flex; flex-wrap: wrap; list-style: none; gap: 2px; padding: 0; margin: .3rem 0; }
ol.log li { border: 1px dashed var(--line); padding: 0 .35rem; font-size: 12px; max-width: 8rem;
  overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
ol.log li.committed { border: 1.5px solid var(--leader); }
.acts { display: flex; flex-wrap: wrap; gap: .3rem; margin-top: .4rem; }
.acts details { width: 100%; }
.acts summary { margin: .2rem 0; font-weight: 400; font-size: 13px; }
ul.mail, ol.story { list-style: none; padding: 0; margin: 0; }
ul.mail li { display: flex; flex-wrap: wrap; gap: .2rem .5rem; align-items: center;
  border-bottom: 1px solid var(--row); padding: .2rem 0; font-size: 13px; }
ul.mail .link { font-weight: 700; min-width: 4.2rem; }
ul.mail .text { flex: 1 1 12rem; overflow-wrap: anywhere; }
ul.mail .routine .text { color: var(--quiet); }
nav details { font-size: 13px; }
nav summary { margin: 0; font-weight: 400; }
nav code { overflow-wrap: anywhere; user-select: all; }
.remark { font-size: 1.15rem; border-left: 4px solid var(--act); padding-left: .8rem; }
.large { position: fixed; right: 1rem; top: .5rem; z-index: 3; font-size: 13px; }
@media (max-width: 40rem) { .large { position: static; padding-left: 1.2rem; } }
.large input { width: auto; min-height: 0; }
body:has(#large:checked) main { zoom: 1.6; }
select { font: inherit; font-size: 13px; color: var(--text); background: var(--ground);
  border: 1px solid var(--line); border-radius: 5px; min-height: 1.9rem; }
.filter { display: flex; flex-wrap: wrap; gap: .6rem; align-items: center; font-size: 13px; }
.failure { border: 2px solid var(--bad); border-radius: 8px; padding: 0 1rem 1rem !important;
  margin-top: 1rem; }
.failure h2 { color: var(--bad); }
pre { overflow-x: auto; font-size: 13px; margin: 0;
  font-family: ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace; }
.diagram { overflow: auto; max-height: 70vh; padding: 0; }
ol.story { counter-reset: line; }
ol.story li { counter-increment: line; }
ol.story li::before { content: counter(line); display: inline-block; width: 2.2rem;
  color: var(--quiet); font-size: 12px; }
ol.story .ahead button { color: var(--quiet); }
ol.choices li { margin: .5rem 0; }
ol.choices pre { white-space: pre-wrap; overflow-wrap: anywhere; text-align: left; }
ol.choices .right { border-left: 5px solid var(--leader); padding-left: .6rem; }
ol.choices .wrong { border-left: 5px solid var(--bad); padding-left: .6rem; }
pre.happens { white-space: pre-wrap; overflow-wrap: anywhere; }
button.line { border-color: transparent; text-align: left;
  font-family: ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace; }
button.line[aria-current] { border: 2px solid var(--message); font-weight: 700; }
`;
