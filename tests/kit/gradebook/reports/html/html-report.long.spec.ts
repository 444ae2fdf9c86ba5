/** The pages of the HTML report, as text: whole, linked, escaped, and the same every time. */
import {expect} from 'chai';
import crypto from 'node:crypto';
import path from 'node:path';
import {FILTER_SCRIPT} from '../../../../../harness/gradebook/reports/html/class/filter-script';
import {
  STUDENT_SCRIPT,
} from '../../../../../harness/gradebook/reports/html/student/student-script';
import {playerScript} from '../../../../../harness/tutor/player/inline-parts';
import {allOf, linksOf, pagesOf, tabOf, textOf} from './made-pages';
import {MISTAKES, gradeFor} from './sample-class';
import {hostileClass, hostileFiles, sampleClass} from './sample-students';

const OWN_SCRIPTS = [FILTER_SCRIPT, STUDENT_SCRIPT, playerScript()];
const grades = sampleClass();
const pages = pagesOf(grades);
const index = pages.get('report/index.html') ?? '';
const pageOf = (name: string): string => pages.get(`report/submissions/${name}.html`) ?? '';

describe('the HTML report', () => {
  it('has pages for the class, for each lab, for each mistake and for each student', () => {
    const names = [...pages.keys()];
    expect(names.filter(name => name.startsWith('report/submissions/'))).to.have.length(30);
    expect(names.filter(name => name.startsWith('feedback/'))).to.have.length(30);
    expect(names).to.include.members([
      'report/index.html', 'report/submissions/ada-lovelace.html', 'feedback/ada-lovelace.html',
      'report/all.html', 'report/lab-7.html', 'report/mistakes/4=counts-its-own-term.code.html',
      'report/mistakes/4=counts-its-own-term.run.html',
    ]);
    expect(pagesOf([]).size).to.equal(0);
  });

  it('links only to pages and places that are there', () => {
    for (const [name, page] of pages) {
      const places = allOf(page.replace(playerScript(), ''), / id="([^"]*)"/g);
      expect(new Set(places).size, name).to.equal(places.length);
      for (const link of linksOf(page)) {
        const [file = '', place] = link.split('#');
        const target = file === '' ? name : path.posix.join(path.posix.dirname(name), file);
        expect(pages.has(target), `${name} links to ${link}`).to.equal(true);
        if (place !== undefined) expect(pages.get(target)).to.include(` id="${place}"`);
      }
    }
  });

  it('gives every page a policy that allows only the kit\'s own scripts', () => {
    const source = (text: string) => `'sha256-${crypto.hash('sha256', text, 'base64')}'`;
    for (const [name, page] of pages) {
      const [style = ''] = allOf(page, /<style>(.*?)<\/style>/gs);
      const scripts = allOf(page, /<script>(.*?)<\/script>/gs);
      const rest = page.replace(/<script>.*?<\/script>/gs, '');
      expect(scripts.filter(script => !OWN_SCRIPTS.includes(script)), name).to.deep.equal([]);
      expect(rest, name).to.not.match(/<script|\sstyle=|\son\w+=|@import|url\(/);
      expect(allOf(rest, /script-src ([^;"]*)/g).join(), name)
        .to.equal(scripts.map(source).join(' '));
      // Only the player makes elements and styles of its own.
      const hasPlayer = scripts.includes(playerScript());
      expect(hasPlayer, name).to.equal(rest.includes('data-recording'));
      expect(rest.includes('require-trusted-types-for'), name).to.equal(!hasPlayer);
      expect(rest, name).to.include(`default-src 'none'; style-src ${
        hasPlayer ? "'unsafe-inline'" : source(style)}; img-src data:;`);
    }
  });

  it('is the same for the same grades', () => {
    expect([...pagesOf(sampleClass())]).to.deep.equal([...pages]);
  });

  it('keeps a page with hundreds of passed scenarios small', () => {
    const grade = gradeFor({submission: 'big', labs: 7, mistakes: []});
    const labs = grade.labs.map(lab => ({
      ...lab, scenarios: Array.from({length: 115}, () => lab.scenarios[0]!),
    }));
    const [page = ''] = [...pagesOf([{...grade, labs}]).values()].slice(-2);
    expect(allOf(page, /<li>(.)/g).length).to.be.greaterThan(800);
    expect(page.length).to.be.lessThan(120_000);
  });
});

describe('the page of the class', () => {
  const text = textOf(index);

  it('answers first how the lab went, what went wrong, and what must be settled', () => {
    const ofLab = textOf(pagesOf(grades, {latestLabs: [4]}).get('report/index.html') ?? '');
    expect(ofLab).to.equal(textOf(pages.get('report/lab-4.html') ?? ''));
    expect(ofLab).to.match(new RegExp([
      'Lab 4: 15 of 30 students passed every test The 2 mistakes below affect 9 students',
      'Students: 29 graded, 1 refused',
      'What went wrong 8 students The leader commits an entry from an earlier term',
      'Before you upload .*[Nn]ot judged: refused .* Oscar Outside',
      'All submissions',
    ].join('.*')));
  });

  it('has the figures of the term below the table of all labs', () => {
    expect(text)
      .to.match(/All submissions .*How each lab went .*Over the semester .*How it was graded/);
    expect(text).to.include('met an error of the grader. Trent Trusted')
      .and.match(/failed the recheck [^.]*\. Mallory Malicious/);
  });

  it('tells each bar in words, too', () => {
    const labels = allOf(index, /class="histogram" role="img" aria-label="([^"]*)"/g);
    expect(labels).to.have.length(8);
    expect(labels[1]).to.equal('Lab 1: 1 with nothing, 28 with all points.');
  });

  it('says how and when it was graded', () => {
    expect(text).to.include('Took 31 s for the middle submission, 31 s for the longest');
    expect(text).to.match(/Kit 0\.1\.0 Policy 3fa9c04be21d Sandbox tier 1, own user/);
    expect(text).to.include('begun 21 November 2026, 02:14:07 UTC, the last ');
  });

  it('names everybody in a group, on its own page too', () => {
    const students = [{name: 'Ada'}, {name: 'Ben'}, {email: 'cleo@example.org'}];
    const group = {...grades[0]!, submission: 'team-7', student: students[0]!, students};
    const made = pagesOf([group]);
    for (const name of ['report/index.html', 'feedback/team-7.html']) {
      expect(textOf(made.get(name) ?? ''), name).to.include('Ada, Ben, cleo@example.org');
    }
  });

  it('counts as no submission, and gives no sandbox to, somebody who handed in nothing', () => {
    const nobody = {
      ...grades[0]!, submission: 'nobody', labs: [], handedInNothing: true as const,
      sandbox: {tier: 1, name: 'nothing was run', isSecure: true} as const,
    };
    const told = textOf(pagesOf([...grades, nobody]).get('report/index.html') ?? '');
    expect(told).to.include('Students: 29 graded, 1 refused, 1 handed in nothing')
      .and.not.include('nothing was run');
  });

  it('says how much of a lab is not written, where some of it is', () => {
    const whole = gradeFor({submission: 'half', labs: 1, mistakes: []});
    const [lab, ...others] = whole.labs;
    const scenarios = lab!.scenarios.map((one, n) =>
      (n === 0 ? {...one, verdict: 'not written' as const, points: 0} : one));
    const half = {...whole, labs: [{...lab!, scenarios}, ...others]};
    expect(textOf(pagesOf([half]).get('report/index.html') ?? ''))
      .to.match(/Lab 1: 1 test needs code that is not written\s+Lab 2: not begun/);
  });

  it('says so once if no sandbox was whole', () => {
    const sandbox = {tier: 4, name: 'none', isSecure: false} as const;
    const weak = grades.slice(0, 3).map(grade => ({...grade, sandbox}));
    const told = textOf(pagesOf(weak).get('report/index.html') ?? '');
    expect(told.match(/not fully shut in/g)).to.have.length(1);
    expect(told).to.match(/Notes, which withhold nothing .*raded in a weak sandbox \(3\)/);
  });

  it('says so if nothing needs a look', () => {
    const told = textOf(pagesOf(grades.slice(0, 3)).get('report/index.html') ?? '');
    expect(told).to.include('Nothing needs a look');
  });
});

describe('the page of a submission', () => {
  it('tells every verdict', () => {
    for (const grade of grades) {
      const text = textOf(pageOf(grade.submission));
      for (const {title, reason} of grade.labs.flatMap(lab => lab.scenarios)) {
        expect(text).to.include(title);
        if (reason !== undefined) expect(text).to.include(reason.replace('not written yet: ', ''));
      }
    }
  });

  it('tells of a failure the claim, the text, the picture, the seeds and the way to see it', () => {
    const page = pageOf('tony-hoare');
    const {labs} = grades.find(one => one.submission === 'tony-hoare')!;
    const {text = '', picture = '', recording} =
      labs[3]!.scenarios.find(one => one.verdict === 'failed')!;
    expect(textOf(page)).to.include(text.replace(/\s+/g, ' '));
    expect(page).to.include(Buffer.from(picture).toString('base64')).and.include(recording);
    expect(textOf(page)).to.include('passes on 9 of 12 seeds. This run has seed 5.');
    expect(textOf(pages.get('feedback/tony-hoare.html') ?? ''))
      .to.include('Run this in your copy: npx flotilla replay 4-own-term-3-s5-v0.1.0');
  });

  it('has one card for all failures of a rule', () => {
    const grade = gradeFor({submission: 'often', labs: 7, mistakes: [{
      ...MISTAKES.votes, scenarios: /^(majority|own-term|figure-8|one-answers)/,
    }]});
    const page = pagesOf([grade]).get('report/submissions/often.html') ?? '';
    expect(textOf(page)).to.include('One problem fails 6 of').and.include('”, and 5 others.');
    expect(allOf(page, /<details class="(card)"/g)).to.have.length(1);
    expect(allOf(page, /aria-label="(failed)"/g)).to.have.length(6);
  });

  it('adds up to the total', () => {
    expect(textOf(pageOf('dana-scott'))).to.match(
      /Lab 7 · .* Lab 5 was late −2 Total 65\.5 of 100/);
    expect(textOf(pageOf('adele-goldberg'))).to.match(/2 type errors −1 Total 34 of 100/);
    expect(textOf(pageOf('trent-trusted'))).to.match(
      /Set by the instructor to 97\.5 [+−][\d.]+ Total 97\.5/);
    expect(textOf(pageOf('trent-trusted'))).to.include('graded by hand');
  });

  it('says what lateness cost and why, with dates for people', () => {
    expect(textOf(pageOf('dana-scott'))).to.include('2 days late, 1 of them free (handed ' +
      'in 16 November 2026, 01:12 UTC, due 14 November 2026, 23:59 UTC). −2');
    const late = [{
      lab: 2, submittedAt: '2026-11-30T22:59:00Z', dueAt: '2026-11-14T23:59:00+01:00',
      daysLate: 16, daysFree: 0, points: 4, daysMost: 5,
    }];
    const page = pagesOf([{...gradeFor({submission: 'tardy', labs: 2, mistakes: []}), late}])
      .get('feedback/tardy.html') ?? '';
    expect(textOf(page)).to.include('16 days late; later than 5 days (excused ones apart) a ' +
      'lab is worth nothing (handed in 30 November 2026, 23:59 UTC+01:00, due 14 November ' +
      '2026, 23:59 UTC+01:00). −4');
    for (const [name, each] of pages) {
      expect(textOf(each), name).to.not.match(/\d{4}-\d\d-\d\d/);
    }
  });

  it('says where a lab ran on correct earlier labs, and what it had without them', () => {
    expect(textOf(tabOf(pageOf('kristen-nygaard'), 'lab-4')))
      .to.match(/Lab 4 6\.67 of 10 .* correct versions of the earlier labs.* the tests gave 0\./);
    expect(textOf(pageOf('ada-lovelace'))).to.not.include('earlier lab');
  });

  it('says why nothing was graded', () => {
    expect(textOf(pageOf('oscar-outside'))).to.match(/Refused in all labs: the archive/);
  });

  it('leads to the class, and to neighbours that do not depend on points', () => {
    expect(linksOf(pageOf('trent-trusted')).filter(link => !link.startsWith('#')))
      .to.deep.equal(['../index.html', 'mallory-malicious.html', 'oscar-outside.html']);
  });
});

describe('the pages of a hostile class', () => {
  const hostile = pagesOf(hostileClass(), {readFiles: hostileFiles});
  const TAGS = new Set(['a', 'article', 'b', 'bdi', 'body', 'button', 'code', 'dd', 'details',
    'div', 'dl', 'dt', 'figcaption', 'figure', 'footer', 'form', 'h1', 'h2', 'h3', 'head',
    'header', 'html', 'img', 'input', 'label', 'li', 'link', 'main', 'meta', 'nav', 'ol', 'option',
    'output', 'p', 'path', 'pre', 'rect', 'section', 'select', 'span', 'strong',
    'style', 'summary', 'svg', 'table', 'tbody', 'td', 'text', 'tfoot', 'th', 'thead', 'title',
    'tr', 'ul']);
  const ATTRIBUTES = new Set(['alt', 'aria-current', 'aria-hidden', 'aria-label', 'aria-labelledby',
    'autocomplete', 'charset', 'class', 'colspan', 'content', 'd', 'data-checksum', 'data-claim',
    'data-figure', 'data-find', 'data-group', 'data-lab', 'data-mistake', 'data-points',
    'data-recording', 'data-size', 'data-students',
    'data-states', 'height', 'hidden', 'href', 'http-equiv', 'id', 'lang', 'name', 'open', 'rel',
    'role', 'rx', 'scope', 'src', 'start', 'tabindex', 'translate', 'type', 'value', 'viewBox',
    'width', 'x', 'y']);
  const withoutOwnScripts = (page: string): string =>
    OWN_SCRIPTS.reduce((rest, script) => rest.replace(`<script>${script}</script>`, ''), page);

  it('hold no element and no attribute that the templates do not', () => {
    for (const [name, page] of hostile) {
      const markup = withoutOwnScripts(page).replace(/<style>.*?<\/style>/s, '');
      for (const [tag] of markup.matchAll(/<[^>]*>/g)) {
        if (tag === '<!doctype html>' || tag.startsWith('</')) continue;
        const [, element = '', rest = ''] = /^<([a-z0-9]+)((?:\s+[\w-]+(?:="[^"]*")?)*)\s*\/?>$/
          .exec(tag) ?? [];
        expect(TAGS.has(element), `${name}: ${tag.slice(0, 80)}`).to.equal(true);
        for (const attribute of allOf(rest.replace(/"[^"]*"/g, '""'), /\s([\w-]+)/g)) {
          expect(ATTRIBUTES.has(attribute), `${name}: ${attribute}`).to.equal(true);
        }
      }
    }
  });

  it('show what cannot be seen, and hold nothing that XML or a terminal stumbles over', () => {
    for (const [name, page] of hostile) {
      expect(/[\u0000-\u0008\u000b-\u001f\u007f\u202a-\u202e\u2066-\u2069]/.test(page), name)
        .to.equal(false);
    }
    expect(hostile.get('report/index.html')).to.include('\\u202eevil\\u2066\\u0000\\u0007\\u200b');
  });

  it('stay small, whatever megabytes they tell of', () => {
    const total = [...hostile.values()].map(withoutOwnScripts).join('').length;
    expect(total).to.be.lessThan(5_000_000);
    expect([...hostile.values()].join('')).to.include('(1000000 characters');
  });

  it('lead to no place outside', () => {
    for (const page of hostile.values()) {
      for (const link of linksOf(page)) {
        expect(link)
          .to.match(/^((\.\.\/)?(submissions\/|mistakes\/)?[\w.+@=-]+\.html)?(#[\w-]+)?$/);
      }
      expect(allOf(withoutOwnScripts(page), /src="([^"]{0,30})/g).every(src => (
        src.startsWith('data:image/svg+xml;base64,')))).to.equal(true);
    }
  });
});
