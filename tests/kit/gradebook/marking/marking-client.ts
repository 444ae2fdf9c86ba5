/** The requests that a marking page would send to its server. */
import {MARKING_PATHS} from '../../../../harness/gradebook/marking/edits/protocol';
import type {
  Edit, EditAnswer, LabMarking, SubjectMarks,
} from '../../../../harness/gradebook/marking/edits/protocol';

export abstract class MarkingClient {
  /** It has the key, and no slash at its end. */
  abstract readonly address: string;
  private editCount = 0;

  abstract stop(): Promise<unknown>;

  async get(place: string): Promise<string> {
    const response = await fetch(this.address + place);
    return response.text();
  }

  async marksOf(label: string): Promise<SubjectMarks> {
    const {students} = JSON.parse(await this.get(MARKING_PATHS.lab)) as LabMarking;
    const {key} = students.find(student => student.label.includes(label))!;
    const text = await this.get(`${MARKING_PATHS.subject}?key=${encodeURIComponent(key)}`);
    return JSON.parse(text) as SubjectMarks;
  }

  /** Makes the edit that a page would make of what it shows now. */
  async edit(label: string, kind: 'comment' | 'adjustment', value: string): Promise<Edit> {
    const {key, entries, seenOnEmptyLine} = await this.marksOf(label);
    const {address, seen} = entries.find(entry => entry.address.kind === kind) ??
      {address: {kind}, seen: seenOnEmptyLine};
    const edit = {type: 'set', subject: key, address, seen, value} as const;
    const id = `test-edit-${++this.editCount}`;
    return kind === 'comment' ? {...edit, id} : {...edit, id, reason: 'oral check'};
  }

  async send(edit: Edit): Promise<EditAnswer> {
    const options = {method: 'POST', body: JSON.stringify(edit)};
    const response = await fetch(this.address + MARKING_PATHS.save, options);
    return await response.json() as EditAnswer;
  }
}
