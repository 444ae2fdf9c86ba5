/** A question that no code stands behind, for tests of sheets. */
import type {Question} from '../../../../harness/tutor/quiz/question';

export function madeQuestion(asks: string, more: Partial<Question> = {}): Question {
  return {
    lab: 1, asks, picture: ['The log holds 1 1'], right: 0, happens: [], decidedIn: [],
    choices: ['yes', 'no', 'neither'].map(text => ({text, because: ''})), ...more,
  };
}
