/**
 * Questions from inside a box to the other side of a host, with the box waiting for the answer.
 *
 * Student's tests are synchronous code, so nothing here may wait for the event loop: lines are
 * written and read with blocking calls, on the process's stdout and stdin.
 * Read next: ../../../host/process/question-line.ts, the other end.
 */
import {LineReader, sendToHost} from '../../../host/process/guest-pipes';
import {QUESTION_MARK} from '../../../host/process/question-line';

export class QuestionPipe {
  private readonly lines = new LineReader();

  /** Gives a line to the host, and waits for one of its own. @throws Error if the pipe is closed */
  ask(text: string): string {
    sendToHost(`${QUESTION_MARK}${text}`);
    const answer = this.lines.next();
    if (answer === undefined) throw new Error('nobody answers');
    return answer;
  }
}
