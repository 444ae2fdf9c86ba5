/**
 * Keeps every log that any server ever had, as linked lists that share their beginnings.
 *
 * Read next: timeline.ts; box-recorder.ts.
 */
import {shortValue} from '../../world/notation';
import type {Fields} from '../../world/notation';
import type {CommandId, PictureHints} from '../../world/picture-hints';
import {cut} from '../../world/text-layout';
import type {ClientCommand, DrawnEntry} from './timeline';

const TEXT_MAX = 48;

export class EntryStore {
  readonly entries: DrawnEntry[] = [];
  private readonly positionsByContent = new Map<string, number>();
  private readonly commandsById = new Map<string, ClientCommand>();

  constructor(private readonly hints: PictureHints | undefined) {}

  /** Replaces a log from an index on. A log is given by the position of its last entry. */
  replace(last: number, from: number, added: readonly unknown[]): number {
    let previous = last;
    while ((this.entries[previous]?.index ?? -Infinity) >= from) {
      previous = this.entries[previous]!.previous;
    }
    for (const [offset, entry] of added.entries()) {
      previous = this.add(Object(entry) as Fields, from + offset, previous);
    }
    return previous;
  }

  /** Names a command after the client that first sent it. */
  commandFor({session, serial}: CommandId, client = cut(session, 8)): ClientCommand {
    const {commandsById} = this;
    const key = `${serial} ${session}`;
    const command = commandsById.get(key) ?? {id: commandsById.size, label: `${client} #${serial}`};
    commandsById.set(key, command);
    return command;
  }

  private add({term, command}: Fields, index: number, previous: number): number {
    const {text, commandId} = this.hints?.entry(command) ??
      {text: command === null ? 'null' : shortValue(command)};
    const entry: DrawnEntry = {
      index, term: typeof term === 'number' ? term : 0, text: cut(text, TEXT_MAX), previous,
      ...commandId === undefined ? {} : {command: this.commandFor(commandId)},
    };
    const content = JSON.stringify(entry);
    const position = this.positionsByContent.get(content) ?? this.entries.push(entry) - 1;
    this.positionsByContent.set(content, position);
    return position;
  }
}

/** Reads a log as the table of servers draws it: '[10/1] 1 2', '… 3 3 4 (1200 entries)'. */
export function readDrawnLog(drawn: string): {
  readonly snapshotIndex: number; readonly from: number; readonly terms: readonly number[];
} {
  const snapshotIndex = Number(/^\[(?:to )?(\d+)[/\]]/.exec(drawn)?.[1] ?? 0);
  const terms = drawn.split(' ').filter(word => /^\d+$/.test(word)).map(Number);
  const count = Number(/\((\d+) entries\)$/.exec(drawn)?.[1] ?? terms.length);
  return {snapshotIndex, from: snapshotIndex + count - terms.length + 1, terms};
}
