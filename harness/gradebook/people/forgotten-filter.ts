/**
 * Keeps forgotten students out of downloads, lists, policies and the lines of journals.
 *
 * Promises: filtering twice changes nothing more. A name that also fits a remaining student is
 * theirs. A group keeps its hand-in, under an alias if its name tells the forgotten student.
 * Read next: tombstone.ts; upkeep/one-journal.ts and course-folder/sharing.ts, which filter
 * journals.
 */
import {WrongUse} from '../../system/wrong-use';
import type {ActLine, StudentReference} from '../journal/acts';
import {SEPARATORS, withLogins} from './class-lookup';
import {actWithout, DISTINCT, policyWithout} from './forgotten-student';
import type {SoughtStudent} from './forgotten-student';
import {studentBy} from './identity-keys';
import {withoutTellingNotes} from '../journal/doubts';
import type {DoubtLine} from '../journal/doubts';
import {withoutMovesOf} from '../journal/former-rules';
import {givenWithout} from '../journal/given';
import type {FoundLine, JournalLine, Member, RunLine, SeenLine} from '../journal/journal';
import {lineHash, readActLines, readLines} from '../journal/journal-lines';
import {withPolicyEdit} from '../journal/last-policy';
import {studentsOf} from '../../grade/model/grade';
import type {Student} from '../../grade/model/grade';
import type {Policy} from '../../grade/model/policy';
import {nameList} from './name-list';
import {CERTAIN, StudentIndex} from './student-index';
import {isTellingName, withoutTellingTeams} from './team-names';
import {ALIAS, Tombstone} from './tombstone';
import type {WhoIsWho} from './who-is-who';

/** A submission, or a line of a list. */
type Named = Pick<Member, 'name' | 'platformName' | 'student' | 'students' | 'accounts' |
  'handedInNothing'>;

/** A word is a whole e-mail address, or a run of letters and digits: 'kim@uni.example', 's17'. */
const WORD = /[\p{L}\p{N}.+_-]+@[\p{L}\p{N}.-]*[\p{L}\p{N}]|[\p{L}\p{N}]+/gu;
const NAME_WORDS_MAX = 4;

export class ForgottenFilter {
  private readonly droppedLines: ReadonlySet<string>;
  private readonly students: readonly MarkedStudent[];

  /** @param known lists and submissions that the journals may not have yet. */
  constructor(journals: readonly string[], known: readonly Named[] = []) {
    const acts = journals.flatMap(readActLines);
    const forgets = acts.filter(act => act.type === 'forget');
    const lifted = acts.flatMap(act => (act.type === 'readmit' ? act.lifts : []));
    const standing = forgets.filter(({id, marks}) => marks !== undefined && !lifted.includes(id));
    const everybody = standing.length === 0 ? [] : [...known, ...readMembers(journals)];
    // An older kit's merge took such an act without the lines that replace the dropped ones.
    const complete = forgets.filter(({merge}) =>
      merge === undefined || acts.some(({id, isFinal}) => id === merge && isFinal));
    this.droppedLines = new Set(complete.flatMap(({dropped = []}) => dropped));
    this.students = standing
      .map(({id, marks}) => new MarkedStudent(new Tombstone(id, marks), everybody));
  }

  get isEmpty(): boolean {
    return this.droppedLines.size + this.students.length === 0;
  }

  /** Two people may each have forgotten the same student, so there may be several records. */
  find(word: string): readonly MarkedStudent[] {
    return this.students.filter(student => student.isMeantBy(word));
  }

  filterList<Item extends Named>(items: readonly Item[]): readonly Item[] {
    return this.students.reduce(
      (left, student) => left.flatMap(item => student.removeFrom(item) ?? []), items);
  }

  filterClassList(members: readonly Member[]): readonly Member[] {
    if (this.students.length === 0) return members;
    return withoutTellingTeams(this.filterList(members), name =>
      this.students.some(student => isTellingName(name, student)));
  }

  /** @throws WrongUse if it has nobody else. */
  filterDownload(all: WhoIsWho): WhoIsWho {
    const submissions = this.filterList(all.submissions);
    const notes = this.notesOnLeftOut(all.submissions, 'the download');
    if (submissions.length === 0 && notes.length > 0) throw new WrongUse(notes[0]!);
    const names = new Set(submissions.map(({name}) => name));
    return {
      submissions,
      absent: this.filterList(all.absent),
      elsewhere: this.filterList(all.elsewhere),
      unknown: all.unknown.filter(name => names.has(name)),
      notes: [...all.notes, ...notes],
    };
  }

  notesOnLeftOut(items: readonly Named[], place: string): readonly string[] {
    const names = items.filter(item => this.filterList([item]).length === 0).map(({name}) => name);
    if (names.length === 0) return [];
    return [`In ${place}, but forgotten and so left out: ${nameList(names)}. To let somebody ` +
      'back in: forget NAME --readmit'];
  }

  filterText(text: string): string {
    return this.students.reduce((left, student) => student.withoutMentions(left), text);
  }

  filterPolicy(policy: Policy): Policy {
    return this.students.reduce(policyWithout, policy);
  }

  /** Returns undefined if nothing of the line stays. @param text is the line in its file. */
  filterLine(line: JournalLine, text: Buffer): JournalLine | undefined {
    if (this.isEmpty) return line;
    if (this.isDropped(text)) return undefined;
    switch (line.kind) {
      case 'act': return this.filterAct(line);
      case 'doubt': return this.filterDoubt(line);
      case 'given': return givenWithout(line, who =>
        this.students.some(student => student.is(who.student ?? {}, who.submission)));
      case 'people': return {...line, members: this.filterMembers(line.members)};
      case 'run': {
        const policy = withPolicyEdit(line, whole => this.filterPolicy(whole));
        return {...this.filterMoves(line), ...policy, members: this.filterMembers(line.members)};
      }
      default: return this.filterHandIn(line satisfies FoundLine | SeenLine);
    }
  }

  /** True if `forget` has removed this very line from a journal. */
  isDropped(text: Buffer): boolean {
    return this.droppedLines.has(lineHash(text));
  }

  private filterHandIn(line: FoundLine | SeenLine): JournalLine | undefined {
    const [kept] = this.filterList<Named>([{...line.stated, name: line.submission}]);
    if (kept === undefined) return undefined;
    const {name, student: _first, students: _all, ...rest} = kept;
    const students = studentsOf(kept);
    if (name === line.submission && kept.students === line.stated.students) return line;
    return {...line, submission: name, stated: students.length === 0 ? rest : {...rest, students}};
  }

  filterMoves(line: RunLine): RunLine {
    return withoutMovesOf(line, who => this.students.some(student =>
      student.is(who.student ?? {}, who.submission) || student.isMentionedIn(who.submission)));
  }

  filterDoubt(line: DoubtLine): DoubtLine {
    if (line.finding.kind === 'tests') return line;
    const isTelling = (text: string): boolean =>
      this.filterText(text) !== text || this.filterList([{name: text}])[0]?.name !== text;
    return {...line, finding: withoutTellingNotes(line.finding, isTelling)};
  }

  private filterMembers(members: readonly Member[]): readonly Member[] {
    return this.filterClassList(members).map(member => {
      const {uploads: _tellingNames, ...rest} = member;
      return ALIAS.test(member.name) ? rest : member;
    });
  }

  filterAct(act: ActLine): ActLine | undefined {
    let left: ActLine | undefined = act;
    for (const student of this.students) {
      const isMeant = (who: StudentReference): boolean =>
        student.is(who.student ?? {}, who.submission);
      left &&= actWithout(left, student, isMeant);
    }
    return left;
  }
}

function readMembers(journals: readonly string[]): readonly Member[] {
  const members = new Map<string, Member>();
  for (const file of journals) {
    readLines(file, line => {
      if (line.kind !== 'run' && line.kind !== 'people') return;
      for (const member of line.members) members.set(JSON.stringify(member), member);
    });
  }
  return [...members.values()];
}

/** A forgotten student, as their tombstone tells them from the rest of the class. */
export class MarkedStudent implements SoughtStudent {
  readonly ofOthers = new Set<string>();
  readonly submissions = {has: (name: string): boolean => this.ownsSubmission(name)};
  /** Lists give these submissions to the student. */
  private readonly claimed = new Set<string>();
  private readonly others: StudentIndex<Student>;

  constructor(readonly tombstone: Tombstone, everybody: readonly Named[]) {
    const others: (readonly [Student, Student])[] = [];
    for (const member of everybody) {
      for (const student of studentsOf(member)) {
        const isRecognized = tombstone.recognizes(student);
        // A platform's name decides only once all namesakes are known.
        const isUndecided = isRecognized === undefined && studentsOf(member).length === 1 &&
          tombstone.has(member.platformName?.name, 'name');
        if (isUndecided) continue;
        const isForgotten = isRecognized ?? this.isOwnLine(member);
        if (isForgotten) {
          this.claimed.add(member.name);
          continue;
        }
        this.ofOthers.add(member.name);
        others.push([student, withLogins({...member, student})]);
      }
    }
    this.claimed.delete('');
    this.others = new StudentIndex(others);
  }

  is(student: Student, submission = ''): boolean {
    const hasKey =
      (student.id ?? student.email ?? student.canvasId ?? student.moodleId) !== undefined;
    if (!hasKey && this.isOthersName(student.name ?? '')) return this.ownsSubmission(submission);
    return this.tombstone.recognizes(student) ?? this.isCalled(submission);
  }

  isCalled(word: string): boolean {
    if (this.ownsSubmission(word)) return true;
    return this.tombstone.isCalled(word) && !this.ofOthers.has(word) && !this.isOthersName(word);
  }

  /** A command may also name somebody by a part of their name. */
  isMeantBy(word: string): boolean {
    if (this.isCalled(word)) return true;
    if (this.isOthersName(word) || this.ofOthers.has(word)) return false;
    if (this.others.find(word, [['part of name']]).length > 0) return false;
    return this.tombstone.has(word, 'typed');
  }

  isMentionedIn(text: string): boolean {
    return [...new Set(text.match(WORD))].some(word => this.isDistinctAccount(word));
  }

  withoutMentions(text: string): string {
    const words = [...text.matchAll(WORD)];
    const phrases = words.flatMap((first, n) => words.slice(n, n + NAME_WORDS_MAX)
      .map(last => text.slice(first.index, last.index + last[0].length)));
    const mentions = phrases.filter(phrase => this.isDistinctAccount(phrase) ||
      this.tombstone.has(phrase, 'name') && this.isCalled(phrase));
    return mentions.reduce((left, mention) => left.replace(mention, '(forgotten)'), text);
  }

  /** Returns undefined if the item is the student's alone. */
  removeFrom<Item extends Named>(item: Item): Item | undefined {
    const {name, platformName, accounts = []} = item;
    const stated = studentsOf(item);
    const uploader = platformName?.name ?? '';
    const ownNames = stated.length === 1 ? [name, uploader, ...accounts] : [''];
    const remaining = stated.filter(student => !ownNames.some(own => this.is(student, own)));
    const partners = this.partnersInName(name);
    const isUploader = platformName !== undefined &&
      [name, uploader].some(word => this.is(studentBy(platformName), word));
    const isNamed = isUploader || this.isCalled(name);
    const isShared = this.tombstone.has(name, 'shared') || partners !== undefined;

    // A team's upload may be named by her id, but so is her own line of the class list.
    const isOwnLine = item.handedInNothing === true && stated.length === 1;
    if (isOwnLine && remaining.length === 0) return undefined;

    if (!isShared) {
      // An item that lists no students is judged by its name.
      const isUnclaimed = stated.length === 0 && !this.ofOthers.has(name);
      if (isUnclaimed && isNamed) return undefined;
      // The item does not list the student.
      if (remaining.length === stated.length) return item;
      // The item lists nobody else.
      if (remaining.length === 0) return undefined;
    }

    // The rest of the group keeps the item.
    const {student: _first, students: _all, ...rest} = item;
    const students = remaining.length > 0 ? remaining : partners ?? [];
    const kept = {
      ...rest,
      ...students.length > 0 && {student: students[0]},
      ...students.length > 1 && {students},
    };
    const nameRevealsStudent = isShared || isUploader || this.tombstone.hasAccount(name);
    if (!nameRevealsStudent) return kept as Item;
    const {platformName: _telling, ...anonymous} = kept;
    return {...anonymous, name: this.tombstone.aliasFor(name)} as Item;
  }

  /** Returns the others in a name such as 's17+s18', or undefined if the student is not in it. */
  private partnersInName(name: string): readonly Student[] | undefined {
    for (const separator of SEPARATORS) {
      const words = name.split(separator);
      const rest = words.filter(word => !this.tombstone.hasAccount(word) || !this.isCalled(word));
      if (rest.length === words.length || rest.length === 0) continue;
      const partners = rest.flatMap(word => this.others.find(word, CERTAIN).slice(0, 1));
      if (partners.length === rest.length) return partners;
    }
    return undefined;
  }

  private isOwnLine(member: Named): boolean {
    const words = [member.name, ...member.accounts ?? []];
    return studentsOf(member).length === 1 && words.some(word => this.tombstone.isCalled(word));
  }

  private ownsSubmission(name: string): boolean {
    if (this.ofOthers.has(name) || this.others.find(name, CERTAIN).length > 0) return false;
    return this.claimed.has(name) || this.tombstone.has(name, 'submission');
  }

  private isOthersName(word: string): boolean {
    return this.others.find(word, [...CERTAIN, ['joined name', 'joined mailbox']]).length > 0;
  }

  private isDistinctAccount(word: string): boolean {
    return DISTINCT.test(word) && this.tombstone.has(word, 'id', 'email') && this.isCalled(word);
  }
}
