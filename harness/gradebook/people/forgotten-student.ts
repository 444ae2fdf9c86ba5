/**
 * The words that identify a student who is being forgotten, and the tests that use them.
 *
 * Read next: upkeep/forget.ts; course-folder/forget-files.ts.
 */
import {stemOf} from '../../grade/intake/open-file-tree';
import {isTextCell} from '../journal/acts';
import type {ActLine, Marks, StudentReference} from '../journal/acts';
import type {Edit, Owner} from '../journal/edits';
import type {WorksheetRecord} from '../journal/worksheets';
import {EXTRAS} from '../../grade/model/extras';
import type {Student} from '../../grade/model/grade';
import {nameKey, plainKey} from '../model/name-keys';
import type {Policy} from '../../grade/model/policy';
import {areSamePeople} from './declared-teams';
import {certainKeysOf, fullNameKey, isFullName} from './identity-keys';
import type {People} from './people';
import type {Person} from './register';

/** Shorter words, such as the id 17, also occur in texts by chance. */
export const DISTINCT = /^(?:\d{5,}|(?=.*\D).{3,})$/;

/** The tests by which a student is found in files and texts. */
export interface SoughtStudent
  extends Pick<ForgottenStudent, 'is' | 'isCalled' | 'isMentionedIn' | 'withoutMentions'> {
  readonly submissions: Pick<ReadonlySet<string>, 'has'>;
  readonly ofOthers: ReadonlySet<string>;
}

export class ForgottenStudent {
  /** Names of the submissions that are this student's alone. */
  readonly submissions: ReadonlySet<string>;
  /** Names of the submissions that others have handed in, alone or with this student. */
  readonly ofOthers: ReadonlySet<string>;
  private readonly words: ReadonlySet<string>;
  /** Absent if another student has the same name. */
  private readonly fullName: string | undefined;
  private readonly mentions: RegExp;

  constructor(readonly person: Person, private readonly people: People) {
    const others = [...people.everybody].filter(([other]) => other !== person);
    this.ofOthers = new Set(others.flatMap(([, names]) => names));
    const pseudonyms = [...Map.groupBy(people.listRevealed(), ({handIn}) => handIn.submission)]
      .filter(([, own]) => own.every(({authors}) => areSamePeople(authors, [person])))
      .map(([pseudonym]) => pseudonym);
    this.submissions = new Set([...people.everybody.get(person) ?? [], ...pseudonyms]
      .filter(name => !this.ofOthers.has(name)));
    const {name = ''} = person.student ?? {};
    const hasNamesake =
      others.some(([{student}]) => nameKey(student?.name ?? '') === nameKey(name));
    this.fullName = name === '' || hasNamesake ? undefined : name;
    const keys = [...person.keys].filter(key => /^(?:id|email|canvas) /.test(key));
    this.words = new Set([...keys.map(key => key.replace(/^\S+ /, '')), ...this.submissions,
      ...person.student?.logins ?? []].map(plainKey));
    // The folder 'ada' is this student's, but the word in a text may be another Ada's first name.
    const othersWords =
      new Set(others.flatMap(([{student}]) => nameKey(student?.name ?? '').split(' ')));
    this.mentions = this.pattern([...this.words, isFullName(name) ? this.fullName ?? '' : '']
      .filter(word => DISTINCT.test(word) && !othersWords.has(word)));
  }

  /** Whether a list's line with these facts is about this student. */
  is(student: Student, submission = ''): boolean {
    if (certainKeysOf(student).length > 0) {
      return this.people.find({student, submission}).includes(this.person);
    }
    return this.isCalled(submission) || this.isCalled(student.name ?? '');
  }

  /** Whether the whole word names this student, also as a member: 'team1 / s17'. */
  isCalled(word: string): boolean {
    return [word, stemOf(word), word.replace(/^.* \/ /, '')].some(one =>
      this.words.has(plainKey(one)) ||
      this.fullName !== undefined && nameKey(one) === nameKey(this.fullName));
  }

  /** Whether a group's name contains a word of this student: 's17+s18'. */
  isPartOf(submission: string): boolean {
    return this.pattern([...this.words, this.person.student?.name ?? '']).test(submission);
  }

  isMentionedIn(text: string): boolean {
    return text.search(this.mentions) >= 0;
  }

  withoutMentions(text: string): string {
    return this.isCalled(text) ? '(forgotten)' : text.replace(this.mentions, '(forgotten)');
  }

  withoutEntries(policy: Policy): Policy {
    return policyWithout(policy, this);
  }

  /** The words for the student's tombstone, still in clear. */
  wordsByKind(): Marks {
    const {keys, student, fullNames} = this.person;
    const keysOfKind = (kind: string): readonly string[] =>
      [...keys].filter(key => key.startsWith(`${kind} `)).map(key => key.slice(kind.length + 1));
    const others = [...this.people.everybody.keys()].filter(other => other !== this.person);
    const namesOfOthers = new Set(others.flatMap(other => [...other.fullNames].map(fullNameKey)));
    return {
      id: keysOfKind('id'),
      email: keysOfKind('email'),
      canvas: keysOfKind('canvas'),
      ...keysOfKind('moodle').length > 0 && {moodle: keysOfKind('moodle')},
      login: student?.logins ?? [],
      name: [...new Set([...fullNames].map(fullNameKey))].filter(name => !namesOfOthers.has(name)),
      mailbox: keysOfKind('email').map(email => email.split('@')[0]!)
        .filter(mailbox => !this.ofOthers.has(mailbox)),
      submission: [...this.submissions],
    };
  }

  private pattern(words: readonly string[]): RegExp {
    const escaped = words.filter(word => word !== '').sort((a, b) => b.length - a.length)
      .map(word => word.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
    return new RegExp(
      `(?<![\\p{L}\\p{N}])(?:${escaped.join('|') || '(?!)'})(?![\\p{L}\\p{N}])`, 'giu');
  }
}

export function policyWithout(policy: Policy, student: SoughtStudent): Policy {
  const students = Object.entries(policy.students).filter(([name]) => !student.isCalled(name));
  const lists = EXTRAS.flatMap(({kind}) => {
    const list = policy[kind];
    const lines = list?.lines?.filter(({names}) => !names.some(name => student.isCalled(name)));
    return lines === undefined ? [] : [[kind, {...list, lines}] as const];
  });
  return {...policy, students: Object.fromEntries(students), ...Object.fromEntries(lists)};
}

/** Returns undefined if the act was about this student alone. */
export function actWithout(
  act: ActLine, student: SoughtStudent, isMeant: (who: StudentReference) => boolean,
): ActLine | undefined {
  const withoutRows = (record: WorksheetRecord): WorksheetRecord => ({
    ...record,
    entries: record.entries
      .filter(({who}) => !isMeant(who) && !student.isMentionedIn(who.submission)),
  });
  if (act.type === 'grade') {
    const source = student.withoutMentions(act.source);
    const [absences, timedAbsences] = [act.absences, act.timedAbsences].map(all => all?.map(
      ({lab, who}) =>
        ({lab, who: who.filter(one => !isMeant(one) && !student.isMentionedIn(one.submission))})));
    return {
      ...act, source, ...absences && {absences}, ...timedAbsences && {timedAbsences},
      ...act.worksheet && {worksheet: withoutRows(act.worksheet)},
    };
  }
  if (act.type === 'worksheet') return {...act, worksheet: withoutRows(act.worksheet)};
  if (act.type === 'extend') {
    const {who: first, partners: others = [], ...rest} = act;
    const [who, ...partners] = [first, ...others].filter(member => !isMeant(member));
    return who && {...rest, who, ...partners.length > 0 && {partners}};
  }
  if (act.type === 'forget') return {...act, kept: act.kept.filter(({who}) => !isMeant(who))};
  if (act.type === 'withdraw') {
    const entries = act.entries.filter(({who}) => !isMeant(who));
    return entries.length === 0 ? undefined : {...act, entries};
  }
  if (act.type === 'excuse') {
    const entries = act.entries.filter(({who}) => !isMeant(who));
    return entries.length === 0 ? undefined : {...act, entries};
  }
  if (act.type === 'confirm') return confirmWithout(act, student, isMeant);
  if (act.type === 'edit') return editWithout(act, student, isMeant);
  if (act.type === 'mark') {
    const entries = act.entries.filter(({who}) => who === undefined || !isMeant(who))
      .map(entry => (isTextCell(entry.cell)
        ? {...entry, value: student.withoutMentions(entry.value)} : entry));
    const source = student.withoutMentions(act.source);
    return entries.length === 0 ? undefined : {...act, source, entries};
  }
  if (act.type !== 'adjust') return act;
  const entries = act.entries.filter(({who}) => !isMeant(who))
    .map(entry => ({...entry, reason: student.withoutMentions(entry.reason)}));
  return entries.length === 0 ? undefined : {...act, entries};
}

function confirmWithout(
  act: ActLine & {readonly type: 'confirm'}, student: SoughtStudent,
  isMeant: (who: StudentReference) => boolean,
): ActLine | undefined {
  const items = act.items.flatMap(item => {
    const who = item.who.filter(member => !isMeant(member));
    const {upload} = item;
    // The name of a group's upload may tell the student.
    if (upload && (who.length < item.who.length || student.isMentionedIn(upload.name))) return [];
    return who.length === 0 && item.who.length > 0 ? [] : {...item, who};
  });
  return items.length === 0 ? undefined : {...act, items};
}

/** The rubric stays, even if an item was first written for this student. */
function editWithout(
  act: ActLine & Edit & {readonly type: 'edit'}, student: SoughtStudent,
  isMeant: (who: StudentReference) => boolean,
): ActLine | undefined {
  const stays = ({who}: Owner): boolean => who === undefined || !isMeant(who);
  const changes = act.changes.filter(stays)
    .map(change => ({...change, text: student.withoutMentions(change.text)}));
  const cells = (act.sheet?.cells ?? []).filter(stays).map(given => {
    const isText = given.cell !== 'keep' && isTextCell(given.cell);
    return isText ? {...given, value: student.withoutMentions(given.value)} : given;
  });
  if (changes.length + cells.length === 0) return undefined;
  const {sheet, save} = act;
  return {
    ...act, changes,
    ...sheet && {sheet: {...sheet, cells, source: student.withoutMentions(sheet.source)}},
    ...save && {save: {...save, summary: student.withoutMentions(save.summary)}},
  };
}
