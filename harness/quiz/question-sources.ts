/**
 * The sources of each lab's questions: its servers in drawn stories, and objects of its own.
 *
 * Read next: make-questions.ts; protocols/raft/questions/index.ts, which draws the beginnings.
 */
import {raftQuestions} from '../protocols/raft/questions';
import {needsOf} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {Chance} from '../world/chance';
import {askCall} from './ask-call';
import {askCallWithoutLine} from './ask-call-without-line';
import {askCrash, askCrashWithoutLine} from './ask-crash';
import {DEEDS, askLine} from './ask-line';
import {askLoss} from './ask-loss';
import {askOutcome} from './ask-outcome';
import {askReaction} from './ask-reaction';
import {askTimer} from './ask-timer';
import {askUnseen} from './ask-unseen';
import {drawRun} from './draw-moment';
import type {DrawnMoment} from './draw-moment';
import {drawObject} from './draw-object';
import {withLinesOfLab} from './lines-of-lab';
import {sourceWith} from './question-source';
import type {QuestionSource} from './question-source';

/** Whether there are questions about a lab. */
export function isAsked({number}: Lab): boolean {
  const {stories, objects} = raftQuestions;
  return stories(number).length + objects(number).length > 0;
}

/** Modules whose objects a lab's questions are about: 'network'. */
export function objectsAskedIn(lab: number): readonly string[] {
  return raftQuestions.objects(lab).map(draw => draw(new Chance(1, 'module')).module);
}

export function sourcesOf(lab: number): readonly QuestionSource[] {
  const {stories, objects} = raftQuestions;
  return [
    ...stories(lab).map(begin => sourceWith(
      (chance, code) => drawRun(begin, chance, code), kindsFor(lab))),
    ...objects(lab).map(asked => sourceWith(
      (chance, code) => drawObject({lab, asked}, chance, code), {askCall, askCallWithoutLine})),
  ];
}

type Kinds = Parameters<typeof sourceWith<DrawnMoment>>[1];

/** Kinds of questions about servers, by what is special about their lab. */
const TOLD: Kinds = {
  askLine: asking => askLine(asking.allowsEarlierLabs ? asking : withLinesOfLab(asking)),
  askLoss, askOutcome, askReaction,
};
const WITH_TIMERS: Kinds = {
  askLine: asking => askLine(withLinesOfLab(asking), {...DEEDS, isTimed: true}),
  askTimer, askUnseen,
};
const WITH_DISKS: Kinds = {askCrash, askCrashWithoutLine};

function kindsFor(lab: number): Kinds {
  const {time, records} = needsOf(lab);
  if (time === 'tests') return TOLD;
  return records === 'student' ? WITH_DISKS : WITH_TIMERS;
}
