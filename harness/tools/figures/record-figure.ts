/**
 * Plays a figure's story, on the model, the reference or a mutant.
 *
 * Read next: figure.ts; draw-still.ts.
 */
import {readStory} from '../../protocols';
import {findSubject} from '../../scenario/subject';
import type {Subject} from '../../scenario/subject';
import type {AnyAct, Story} from '../../scenario/stories/story';
import {readLecture} from '../../tutor/play/lecture-game';
import {LECTURES} from '../../tutor/play/lectures';
import {modelForStory} from '../../tutor/play/model/model-game';
import {recordSteps, stepsOfStory} from '../../tutor/play/recorded-steps';
import {allMutants, layOver} from '../../../tests/kit/mutants/lay-over';
import type {FigureData} from '../../tutor/player/figure-data';
import {makeTimeDiagram} from './diagram-rows';
import {extendReference} from './extensions';
import type {RunFigure} from './figure';
import {Moment} from './moment';
import {withPlainRequests} from './plain-requests';

const FLAWS_BY_RULE: Readonly<Record<string, string>> = {
  'vote-once': 'a server may vote twice in a term',
  'up-to-date': 'a voter does not compare logs',
  'remember-vote': 'a crash erases the vote',
  'previous-entry': 'a follower does not check the entry before',
  'majority': 'a leader commits without a majority',
  'current-term': 'a leader commits old entries by counting copies',
};
const DESIGNS_BY_LAB: Readonly<Record<string, string>> = {
  8: 'snapshot', 9: 'Paxos', 10: 'MapReduce', 11: 'sharding',
};

export interface RecordedFigure {
  readonly data: FigureData;
  readonly shown: Moment;
  readonly outcome: Moment;
}

/** @throws Error if an act is skipped, or no caption has the figure's words. */
export async function recordFigure(figure: RunFigure): Promise<RecordedFigure> {
  const {name, at, view, notes, prediction} = figure;
  const story = LECTURES.has(figure.story) ? readLecture(figure.story).story
    : readStory(figure.story);
  const steps = [{acts: [], caption: story.remarks?.[-1]}, ...stepsOfStory(story)];
  const run = await recordSteps(story, chooseSubject(figure, story), steps);
  if (run.troubles.length > 0) throw new Error(`${name}: ${run.troubles.join('; ')}`);
  const {timeline, stops, safetyByStop} = run;
  const last = stops.length - 1;
  const step = at === undefined ? last : stops.findIndex(stop => stop.remark.includes(at));
  if (step === -1) throw new Error(`${name} has no caption with "${at ?? ''}"`);
  // The site lists no events of a figure, and their words would only make its files larger.
  const events = timeline.events.map(event => ({...event, cause: '', result: ''}));
  const data: FigureData = {
    view: typeof view === 'string' ? view : 'time',
    ...typeof view !== 'string' && {diagram: makeTimeDiagram(timeline, stops, view)},
    ...warnOfFlaw(figure, story),
    hasProgress: figure.hasProgress === true,
    hasConfirmed: figure.hasConfirmed === true,
    step,
    notesByStep: {...prediction && {[last]: prediction.notes}, [step]: notes},
    stops,
    ...story.rulesOff && {story: run.story, rulesOff: story.rulesOff},
    timeline: withPlainRequests({...timeline, events}, stops),
  };
  const momentAt = (stop: number): Moment =>
    new Moment(timeline, stops[stop]!.atMs, safetyByStop[stop]!);
  return {data, shown: momentAt(step), outcome: momentAt(last)};
}

function warnOfFlaw(
  {name, mistake, flaw}: RunFigure, {lab, rulesOff = []}: Story<AnyAct>,
): Pick<FigureData, 'warning'> {
  if (mistake !== undefined && flaw === undefined) throw new Error(`${name} must name its flaw`);
  const words = flaw ?? rulesOff.map(rule => FLAWS_BY_RULE[rule] ?? rule).join(', and ');
  return words === '' ? {} : {warning: `Broken ${DESIGNS_BY_LAB[lab] ?? 'Raft'}: ${words}`};
}

function chooseSubject({name, mistake, extensions}: RunFigure, story: Story<AnyAct>): Subject {
  if (story.rulesOff !== undefined) return modelForStory(story);
  if (extensions !== undefined) return extendReference(extensions);
  if (mistake === undefined) return findSubject('reference');
  if (typeof mistake !== 'string') {
    return layOver({...mistake, id: name, mistake: '', lab: story.lab, caughtBy: [], says: /./});
  }
  const mutant = allMutants().find(({id}) => id === mistake);
  if (mutant === undefined) throw new Error(`${name}: there is no mutant ${mistake}`);
  return layOver(mutant);
}
