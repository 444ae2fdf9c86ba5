/**
 * Gives the requests in a figure the words of its chapter. A report calls a request `C1 #1`.
 *
 * Read next: record-figure.ts.
 */
import type {Stop, Timeline} from '../../feedback/picture/timeline';

export const NAMES_BY_CLIENT = new Map([['C1', 'Ana'], ['C2', 'Ben']]);

/** An entry shows its operation. A client goes by its name if the captions use the name. */
export function withPlainRequests(timeline: Timeline, stops: readonly Stop[]): Timeline {
  const entries = timeline.entries.map(entry => {
    const {command, text} = entry;
    return command ? {...entry, command: {...command, label: shortenOperation(text)}} : entry;
  });
  const rename = (box: string): string => {
    const name = NAMES_BY_CLIENT.get(box) ?? box;
    return stops.some(({remark}) => remark.includes(name)) ? name : box;
  };
  const operations = timeline.operations.map(operation => {
    const {command} = operation;
    const box = rename(operation.box);
    return {...operation, box, ...command && {command: {...command, label: box}}};
  });
  const boxes = timeline.boxes.map(box => ({...box, name: rename(box.name)}));
  const flights = timeline.flights
    .map(flight => ({...flight, from: rename(flight.from), to: rename(flight.to)}));
  return {...timeline, boxes, flights, entries, operations};
}

/** A cell has room for `pie=5` and for `append tea`. */
function shortenOperation(text: string): string {
  return text.replace(/^set (\S+) = "(.*)"$/, '$1=$2').replace(/^append "(.*)" to .*/, 'append $1');
}
