/**
 * Lines that a person types while a command runs, or that another program sends it.
 *
 * Promises: a job in the background goes on, because it reads nothing until it is in front again.
 * The terminal stays as it is: it shows what is typed, and a Ctrl-C reaches all processes.
 * Read next: extras/real-cluster/cluster-command.ts, which takes such lines.
 */
import {isInForeground, onMoved} from '../system/processes/foreground';

/** @param take gets each line without its end, and without blanks around it. */
export function hearTypedLines(take: (line: string) => void): void {
  const {stdin} = process;
  let unfinished = '';
  stdin.setEncoding('utf8').on('data', (text: string) => {
    const lines = (unfinished + text).split('\n');
    unfinished = lines.pop() ?? '';
    for (const line of lines) take(line.trim());
  });
  // A terminal that has gone: whoever needs it for more than this hears of it elsewhere.
  stdin.on('error', () => undefined);
  const readIfAllowed = (): void => {
    if (!stdin.isTTY || isInForeground()) stdin.resume();
    else stdin.pause();
  };
  readIfAllowed();
  onMoved(readIfAllowed);
}
