/** Each planted mistake can be caught, by a story that the right servers keep to. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {FAULTS, huntedLab} from '../../../../harness/handout/hunt/hunted-builds';
import {PLANTED} from '../../../../harness/handout/hunt/planted';
import {leaksIn} from '../../../../harness/handout/leaks';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import {Watchdog} from '../../../../harness/host/limits/watchdog';
import {pack, packedFileOf, unpack} from '../../../../harness/tutor/hunt/hunted';
import type {Builds} from '../../../../harness/tutor/hunt/hunted';
import {beginningIn, judgeStory, serversWith} from '../../../../harness/tutor/hunt/hunted-servers';
import {readActs} from '../../../../harness/protocols';
import {allLabs, findLab, isSearched} from '../../../../harness/scenario/labs';
import {scenarioOf} from '../../../../harness/scenario/played-story';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {runSeed} from '../../../../harness/scenario/run';
import {findSubject} from '../../../../harness/scenario/subject';
import {writeAct} from '../../../../harness/scenario/stories/story';
import type {AnyAct, Story} from '../../../../harness/scenario/stories/story';
import {allMutants} from '../../mutants/lay-over';

const ACTS_MOST = 15;

describe('planted mistakes', () => {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  after(() => host.close());

  for (const lab of allLabs().filter(isSearched)) {
    const planted = PLANTED[lab.number] ?? [];
    const storyWith = (text: string): Story<AnyAct> =>
      ({...beginningIn(lab), acts: readActs(text, 3)});

    it(`are at least four in lab ${lab.number}`, () => {
      expect(planted).to.have.lengthOf.at.least(4);
    });

    for (const [n, {mutant, story: text, told}] of planted.entries()) {
      it(`${lab.number}-${n + 1}, ${mutant}, is caught by a short story`, async () => {
        const story = storyWith(text);
        expect(story.acts).to.have.lengthOf.at.most(ACTS_MOST);
        const servers = serversWith(huntedLab(lab), n + 1);
        const judged = await judgeStory(story, servers, host);
        expect(judged.verdict).to.equal('caught');
        const shorter = {...story, acts: story.acts.slice(0, -1)};
        expect((await judgeStory(shorter, servers, host)).verdict, 'without its last act')
          .to.equal('kept');
        const {outcome, trace} = await runSeed(scenarioOf(story, 'hunt'), {
          subject: findSubject('reference'), host, seed: 1, wholeTrace: true,
        });
        expect(outcome.verdict, told).to.equal('passed');
        // Names of messages lead to the ones that are meant.
        const acts = trace.steps.flatMap(step => step.kind === 'act' ? [step.text] : []);
        expect(acts.filter(act => act.startsWith('skipped')), story.acts.map(writeAct).join())
          .to.have.lengthOf.at.most(1);
      });
    }
  }

  for (const [file, name] of Object.entries(FAULTS)) {
    it(`run on a ${file} that is no solution`, async () => {
      const {right} = serversWith(huntedLab(findLab('election')), 1);
      const fault = allMutants().find(({lab, id}) => name === `${lab} ${id}`);
      const lab = findLab(String(fault?.lab));
      const {verdict} = await resultOf(registry.find(lab, fault?.caughtBy[0] ?? ''), {
        subject: {...findSubject('reference'), overlay: {[file]: path.join(right.folder, file)}},
        host, explain: false,
      });
      expect(verdict).to.equal('failed');
    });
  }

  it('are unreadable in a students\' copy, and complete', () => {
    for (const lab of allLabs().filter(isSearched)) {
      const text = pack(huntedLab(lab));
      for (const {told, hint, mutant} of PLANTED[lab.number] ?? []) {
        for (const words of [told, hint, mutant]) expect(text).to.not.include(words);
      }
      expect(unpack(text)).to.deep.equal(huntedLab(lab));
    }
  });

  it('hide nothing from the proof of a copy', () => {
    const lab = findLab('commit');
    const choice = {
      labs: [lab], unlocked: [], comments: 'brief', guidance: 'full', assistant: 'none',
    } as const;
    const hunted = huntedLab(lab);
    const readable = fs.readFileSync(path.join(root, 'reference/commit.ts'), 'utf8');
    // The builds of the next lab are left as they are, and include commit.ts too.
    const next = findLab('election');
    const right: Builds = {...hunted.right, 'commit.ts': readable};
    const copy = new Map([
      [packedFileOf(lab), Buffer.from(pack({...hunted, right}))],
      [packedFileOf(next), Buffer.from(pack(huntedLab(next)))],
    ]);
    expect(leaksIn(copy, choice).map(({file, source}) => [file, source]))
      .to.deep.equal([[packedFileOf(lab), 'reference/commit.ts']]);
  });
});
