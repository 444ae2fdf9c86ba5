/**
 * A Moodle whose class and groups a test can change between two commands.
 *
 * It has one assignment in groups, and answers with the fields that the kit reads. Like the real
 * one, it stamps each member's own row when a group saves.
 */
import {RecordedMoodle} from './recorded-moodle';
import type {Request} from './recorded-moodle';

interface User {
  readonly id: number;
  readonly login: string;
  group: number;
  idnumber?: string;
  role?: 'staff' | 'suspended';
  savedSeconds?: number;
  dueSeconds?: number;
}

const LOGINS = ['ada', 'ben', 'cleo', 'dan'];

export const secondsOf = (time: string): number => Date.parse(`2020-10-${time}Z`) / 1000;

export class ChangingMoodle extends RecordedMoodle {
  readonly users: User[] = [];
  readonly groupNames: Record<number, string> = {};
  readonly assignment = {
    id: 7, cmid: 7, name: 'Lab 1', duedate: secondsOf('16 21:59'), grade: 10, teamsubmission: 1,
    blindmarking: 0, revealidentities: 0, attemptreopenmethod: 'manual', maxattempts: 1,
    markingworkflow: 0, markingallocation: 0, submissiondrafts: 0, requireallteammemberssubmit: 0,
    configs: [{plugin: 'file', subtype: 'assignfeedback', name: 'enabled', value: '1'}],
  };
  seesAllGroups = true;
  private readonly work = new Map<number, {text: string; seconds: number}>();

  /** Ada and Ben begin in group 1, and Cleo and Dan in group 2. */
  constructor() {
    super();
    for (const [place, login] of LOGINS.entries()) this.enrol(login, place < 2 ? 1 : 2);
  }

  enrol(login: string, group: number, more: Partial<User> = {}): void {
    this.users.push({id: 11 + this.users.length, login, group, ...more});
  }

  user(login: string): User {
    return this.users.find(one => one.login === login)!;
  }

  swap(one: string, other: string): void {
    [this.user(one).group, this.user(other).group] = [this.user(other).group, this.user(one).group];
  }

  handIn(group: number, points: number, time: string): void {
    const seconds = secondsOf(time);
    this.work.set(group, {text: `// ${points}\n`, seconds});
    for (const user of this.users.filter(one => one.group === group)) user.savedSeconds = seconds;
  }

  override answer({url, form}: Request): Promise<string> {
    const [, group] = /pluginfile\.php\/(\d+)/.exec(url) ?? [];
    return Promise.resolve(group === undefined
      ? JSON.stringify(this.call(String(form.get('wsfunction')), form))
      : this.work.get(Number(group))!.text);
  }

  private call(name: string, form: FormData): unknown {
    const students = this.users.filter(({role}) => role === undefined);
    const user = this.users.find(({id}) => id === Number(form.get('userid')));
    const ofAssignment = (field: string, items: object[]) => ({assignments: [{[field]: items}]});
    const answers: Record<string, () => unknown> = {
      core_course_get_course_module: () => ({cm: {advancedgrading: [{method: null}]}}),
      core_enrol_get_enrolled_users: () => this.listEnrolled(form),
      mod_assign_get_assignments: () => ({courses: [{assignments: [this.assignment]}]}),
      mod_assign_list_participants: () => students.map(one => ({
        ...describeUser(one), groupid: one.group,
        groupname: this.groupNames[one.group] ?? `Pair ${one.group}`,
      })),
      mod_assign_get_participant: () => ({duedate: user!.dueSeconds ?? this.assignment.duedate}),
      mod_assign_get_submissions: () =>
        ofAssignment('submissions', [...this.work.keys()].map(group => this.describeWork(group))),
      mod_assign_get_submission_status: () => ({lastattempt: {
        graded: false, gradingstatus: 'notgraded',
        ...user!.savedSeconds &&
          {submission: {attemptnumber: 0, status: 'submitted', timemodified: user!.savedSeconds}},
      }}),
      mod_assign_get_user_flags: () => ofAssignment('userflags', []),
      mod_assign_get_user_mappings: () => ofAssignment('mappings', []),
    };
    return answers[name]?.() ?? {errorcode: 'test', message: `no answer to ${name}`};
  }

  private listEnrolled(form: FormData): unknown {
    const options = Object.fromEntries([...form].filter(([field]) => field.endsWith('[name]'))
      .map(([field, name]) => [String(name), form.get(field.replace('[name]', '[value]'))]));
    if (options['groupid'] && !this.seesAllGroups) return {errorcode: 'nopermissions'};
    return this.users.filter(({role}) => !options['onlyactive'] || role !== 'suspended')
      .filter(({role}) => options['withcapability'] !== 'mod/assign:grade' || role === 'staff')
      .map(describeUser);
  }

  private describeWork(groupid: number): object {
    const {text, seconds: timemodified} = this.work.get(groupid)!;
    const file = {
      filename: 'log.ts', filepath: '/', filesize: text.length, timemodified,
      fileurl: `${this.root}/webservice/pluginfile.php/${groupid}/log.ts`,
    };
    const plugins = [{type: 'file', fileareas: [{files: [file]}]}];
    return {userid: 0, groupid, attemptnumber: 0, status: 'submitted', timemodified, plugins};
  }
}

function describeUser({id, login, idnumber}: User): object {
  const fullname = `${login[0]!.toUpperCase()}${login.slice(1)} Test`;
  return {id, fullname, email: `${login}@uni.example`, idnumber};
}
