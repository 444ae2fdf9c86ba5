/**
 * A Moodle with one assignment without groups, whose students a test can change between commands.
 *
 * It answers with the fields that the kit reads. All times are in October 2020, such as '16 12:00'.
 */
import {ConnectedCourse} from './connected-course';
import {RecordedMoodle} from './recorded-moodle';
import type {Request} from './recorded-moodle';

interface Attempt {
  readonly at: string;
  /** The text of each file. The fake worker gives '// 8' eight points. */
  readonly files: Readonly<Record<string, string>>;
  readonly status?: string;
}

interface User {
  readonly id: number;
  fullname: string;
  email: string | undefined;
  attempts: Attempt[];
  /** An empty text removes her due date. */
  override?: string | undefined;
  extension?: string | undefined;
  isSuspended?: boolean;
}

const NAMES = {ada: 'Ada Lovelace', ben: 'Ben Moog', cleo: 'Cleo Ash', dan: 'Dan Roe'};

export const work = (points: number, at: string): Attempt =>
  ({at, files: {'log.ts': `// ${points}\n`}});

function toSeconds(time = ''): number {
  return time === '' ? 0 : Date.parse(`2020-10-${time}+02:00`) / 1000;
}

export class SoloMoodle extends RecordedMoodle {
  due = '16 23:59';
  /** Moodle gives the override of the login that asks as the assignment's date. */
  loginOverride: string | undefined;
  /** Everybody begins with punctual work that earns 8 points. */
  readonly users = Object.fromEntries(Object.entries(NAMES).map(([login, fullname], place) => {
    const email = `${login}@uni.example`;
    return [login, {id: 11 + place, fullname, email, attempts: [work(8, '15 12:00')]}];
  })) as Record<keyof typeof NAMES, User>;

  /** Its lab 1 has 10 points and Moodle's first due date, and a late day costs one point. */
  makeCourse(): ConnectedCourse {
    const trial = new ConnectedCourse(this.address);
    const lines = Object.entries(NAMES).map(([login, name]) => `${name},${login}@uni.example\n`);
    trial.write('course/students.csv', `name,email\n${lines.join('')}`);
    return trial;
  }

  /** Ada gets an extension, Ben a second attempt, Cleo an earlier override, and Dan no work. */
  varyClass(): void {
    const {ada, ben, cleo, dan} = this.users;
    Object.assign(ada, {extension: '17 23:59', attempts: [work(8, '18 12:00')]});
    ben.attempts.push(work(5, '19 12:00'));
    cleo.override = '13 23:59';
    dan.attempts = [];
  }

  override answer({url, form}: Request): Promise<string> {
    const [, id = form.get('userid'), number, name] =
      /pluginfile\.php\/(\d+)\/(\d+)\/(.+)/.exec(url) ?? [];
    const user = Object.values(this.users).find(one => one.id === Number(id))!;
    return Promise.resolve(name === undefined
      ? JSON.stringify(this.call(String(form.get('wsfunction')), user))
      : user.attempts[Number(number)]!.files[name]!);
  }

  private call(name: string, user: User): unknown {
    const users = Object.values(this.users).filter(({isSuspended}) => !isSuspended);
    const ofAssignment = (field: string, items: object[]) => ({assignments: [{[field]: items}]});
    const answers: Record<string, () => unknown> = {
      mod_assign_get_assignments: () => ({courses: [{assignments: [{
        id: 7, cmid: 7, name: 'Lab 1', duedate: toSeconds(this.loginOverride ?? this.due),
        grade: 10, teamsubmission: 0,
        blindmarking: 0, revealidentities: 0, attemptreopenmethod: 'manual', maxattempts: 3,
        markingworkflow: 0, configs: [],
      }]}]}),
      mod_assign_list_participants: () =>
        users.map(({id, fullname, email}) => ({id, fullname, email})),
      mod_assign_get_participant: () => ({duedate: toSeconds(user.override ?? this.due)}),
      mod_assign_get_submissions: () =>
        ofAssignment('submissions', users.flatMap(one => this.listAttempts(one).slice(-1))),
      mod_assign_get_submission_status: () => ({
        lastattempt: {graded: false, gradingstatus: 'notgraded'},
        previousattempts: this.listAttempts(user).slice(0, -1)
          .map((submission, attemptnumber) => ({attemptnumber, submission})).reverse(),
      }),
      mod_assign_get_user_flags: () => ofAssignment('userflags',
        users.map(({id, extension}) => ({userid: id, extensionduedate: toSeconds(extension)}))),
      mod_assign_get_user_mappings: () =>
        ofAssignment('mappings', users.map(({id}) => ({id: 100 + id, userid: id}))),
    };
    return answers[name]?.() ?? {errorcode: 'test', message: `no answer to ${name}`};
  }

  private listAttempts({id, attempts}: User): object[] {
    return attempts.map(({at, files: texts, status = 'submitted'}, attemptnumber) => {
      const timemodified = toSeconds(at);
      const files = Object.entries(texts).map(([filename, text]) => ({
        filename, filepath: '/', filesize: text.length, timemodified,
        fileurl: `${this.root}/webservice/pluginfile.php/${id}/${attemptnumber}/${filename}`,
      }));
      const plugins = [{type: 'file', fileareas: [{files}]}];
      return {userid: id, groupid: 0, attemptnumber, status, timemodified, plugins};
    });
  }
}
