/** The syllabus, the links between the lectures' pages, and the addresses of their steps. */
import {expect} from 'chai';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {captionLines, protectNames} from '../../../../../harness/feedback/picture/panels';
import {spotlightAt} from '../../../../../harness/tutor/player/spotlight';
import {LECTURES} from '../../../../../harness/tutor/play/lectures';
import {MODEL_RULES} from '../../../../../harness/tutor/play/model/rules';
import {allRecordings, readRecording} from '../../../../../harness/tutor/play/recordings';
import {INTRODUCTION, SYLLABUS} from '../../../../../harness/tutor/play/syllabus';
import {unitsOf} from '../../../../../harness/feedback/progress/units';
import {allLabs} from '../../../../../harness/scenario/labs';
import {lectureFiles} from '../../../../../harness/extras/site/lectures/lecture-files';
import {
  lectureSteps, readStepAddress, writeStepAddress,
} from '../../../../../harness/extras/site/lectures/step-address';

const SITE = {title: 'CS <101>', version: '1'};
const ENTRIES = SYLLABUS.flatMap(chapter => chapter.entries);
const NAMES = ENTRIES.map(entry => entry.name);

describe('the course of lectures', () => {
  let files: ReadonlyMap<string, string>;
  before(() => {
    const units = [{id: '5', address: 'lab-5'}];
    files = lectureFiles(SITE, allRecordings(), {units, chapters: []});
  });

  it('has one entry in the syllabus for each lecture', () => {
    expect(NAMES.toSorted()).to.deep.equal([...LECTURES.keys()]);
  });

  it('names only captions, labs and rules that exist', () => {
    const units = unitsOf(allLabs(), readKitFile).map(unit => unit.id);
    const rules = MODEL_RULES.map(rule => rule.name);
    for (const {name, cover, unit, modelRule} of ENTRIES) {
      const captions = readRecording(name).runs[0]!.stops.map(stop => stop.remark);
      expect(captions.join('\n'), name).to.include(cover.caption);
      expect(unit, name).to.be.oneOf(units);
      expect(modelRule, name).to.be.oneOf([undefined, ...rules]);
    }
  });

  it('links the lectures in order, in the gallery and from page to page', () => {
    const listed = files.get('lectures.html')!.match(/(?<=href="watch\/)[\w-]+/g);
    expect(listed).to.deep.equal(NAMES);
    for (const [n, name] of NAMES.entries()) {
      const page = files.get(`watch/${name}.html`)!;
      expect(/rel="prev" href="([\w-]+)/.exec(page)?.[1]).to.equal(NAMES[n - 1]);
      expect(/rel="next" href="([\w-]+)/.exec(page)?.[1]).to.equal(NAMES[n + 1]);
    }
  });

  it('names each protocol, and links a lab only if the site has it', () => {
    for (const {name, protocol = 'Raft', unit} of ENTRIES) {
      const page = files.get(`watch/${name}.html`)!;
      expect(/<title>(.*?)</.exec(page)![1]).to.include(`${protocol} lecture · CS &lt;101&gt;`);
      expect(page.includes(`Build it in lab ${unit}<`), name).to.equal(true);
      expect(page.includes('../labs.html#lab-'), name).to.equal(unit === '5');
      expect(page.includes('not your code'), name).to.equal(false);
    }
  });

  it("publishes an instructor's lecture that the syllabus lacks", () => {
    const recording = {...readRecording('duel'), name: 'mine'};
    const published = lectureFiles(SITE, [recording], {units: [], chapters: []});
    expect([...published.keys()]).to.deep.equal(['lectures.html', 'watch/mine.html']);
  });

  it('has an address for each step of each ending', () => {
    for (const {name, runs} of allRecordings()) {
      const steps = lectureSteps(runs);
      const reopened = steps.map(step => readStepAddress(runs, writeStepAddress(runs, step)));
      expect(reopened, name).to.deep.equal(steps);
      const moments = new Set(steps.map(({run, atMs}) => `${run} ${atMs}`));
      expect(moments.size, name).to.equal(steps.length);
    }
  });

  it('finds no moment at a damaged address', () => {
    const {runs} = readRecording('figure-8');
    const damaged = ['', '0', '-1', '1.5', '99', '%', '9'.repeat(400), '2-at-', '2-at-99999ms'];
    for (const end of damaged) expect(readStepAddress(runs, `#step-${end}`)).to.equal(undefined);
  });

  it('stays within the step that an address names, whatever its time', () => {
    const {runs} = readRecording('figure-8');
    const [, second, third] = lectureSteps(runs);
    expect(readStepAddress(runs, '#step-2-at-0ms')).to.deep.equal(second);
    expect(readStepAddress(runs, '#step-2-at-500ms')!.atMs).to.equal(third!.atMs - 1);
  });

  it('shows in the introduction only what a caption speaks of', () => {
    const captions = readRecording(INTRODUCTION).runs[0]!.stops.map(stop => stop.remark);
    const at = (words: string) =>
      spotlightAt(captions, captions.findIndex(caption => caption.includes(words)));
    expect(at('One computer')).to.include({logs: 'hidden', isTermKnown: false});
    expect(at('S1 wins')).to.include({logs: 'hidden', isTermKnown: true, isClientKnown: false});
    expect(at('orders tea')).to.include({logs: 'lit', isClientKnown: true, isCommitKnown: false});
    expect(at('So S2 refuses').servers).to.have.members(['S2', 'S3']);
    expect(at('happens to be first')).to.include({logs: 'faded', hasMessages: true});
  });

  it('keeps names and values in a caption from being translated', () => {
    const caption = String(captionLines('A leader, S1, sends "a". R has nextIndex.', protectNames));
    expect(caption.match(/(?<=translate="no">)[^<]+/g))
      .to.deep.equal(['S1', '&quot;a&quot;', 'R', 'nextIndex']);
  });
});
