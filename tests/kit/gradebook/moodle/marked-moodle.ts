/**
 * A Moodle on loopback that keeps the grades of one assignment, for uploads in any order.
 *
 * Its rules are those of Moodle 4.5 and 5.3. Nobody has handed in there.
 */
import {RecordedMoodle} from './recorded-moodle';
import type {Request} from './recorded-moodle';

interface Cell {
  points?: number;
  page?: Buffer | undefined;
  savedSeconds?: number;
  state?: string;
  override?: number;
}

export const USERS = {ada: 1, eva: 2, ola: 3} as const;

const NAMES = {ada: 'Ada Lovelace', eva: 'Eva Novak', ola: 'Ola Berg'};

export class MarkedMoodle extends RecordedMoodle {
  readonly cells: Record<number, Cell> = {1: {}, 2: {}, 3: {}};
  release: string | undefined = '5.3.2 (Build: 20261207)';
  hasWorkflow = false;
  hidesGrades = false;
  offset = 0;
  private readonly pages: Buffer[] = [];
  private seconds = 1000;

  mark(user: number, points: number): void {
    Object.assign(this.cells[user]!, {points, savedSeconds: this.seconds += 10});
  }

  override async answer({url, form}: Request): Promise<string | Buffer> {
    if (url.endsWith('/feedback.html')) return this.cells[Number(url.split('/').at(-2))]!.page!;
    const file = form.get('file_1') as Blob | null;
    if (file === null) return JSON.stringify(this.call(form));
    return JSON.stringify([{itemid: this.pages.push(Buffer.from(await file.arrayBuffer()))}]);
  }

  private call(form: FormData): unknown {
    const user = Number(form.get('userid'));
    switch (form.get('wsfunction')) {
      case 'core_webservice_get_site_info': return {release: this.release};
      case 'core_course_get_course_module': return {cm: {advancedgrading: []}};
      case 'mod_assign_get_assignments': return {courses: [{assignments: [this.describeLab()]}]};
      case 'mod_assign_list_participants': return Object.entries(NAMES).map(([name, fullname], n) =>
        ({id: n + 1, fullname, email: `${name}@uni.example`}));
      case 'mod_assign_get_submission_status': return this.describeStatus(user);
      case 'gradereport_user_get_grade_items':
        return {usergrades: [{userid: user, gradeitems: [this.describeItem(user)]}]};
      case 'mod_assign_get_grades': {
        const grades = Object.values(USERS).flatMap(id => this.describeGrade(id) ?? [])
          .filter(({timemodified}) => timemodified >= Number(form.get('since')));
        return {assignments: [{grades}]};
      }
      case 'mod_assign_save_grade': return this.save(user, form);
      default: return {assignments: []};
    }
  }

  private save(user: number, form: FormData): null {
    this.mark(user, Number(form.get('grade')));
    this.cells[user]!.page = this.pages[Number(form.get('plugindata[files_filemanager]')) - 1];
    return null;
  }

  private describeLab() {
    return {
      id: 1, cmid: 1, name: 'Lab 1', duedate: 0, grade: 10, teamsubmission: 0, blindmarking: 0,
      revealidentities: 0, attemptreopenmethod: 'manual', maxattempts: 1,
      markingworkflow: Number(this.hasWorkflow),
      configs: [{plugin: 'file', subtype: 'assignfeedback', name: 'enabled', value: '1'}],
    };
  }

  private isShown(user: number): boolean {
    return !this.hasWorkflow || this.cells[user]!.state === 'released';
  }

  private describeGrade(user: number) {
    const {points, savedSeconds} = this.cells[user]!;
    if (savedSeconds === undefined) return undefined;
    return {id: user, userid: user, grade: String(points), grader: 9, timemodified: savedSeconds};
  }

  private describeStatus(user: number) {
    const {points = -1, page, state = 'notmarked'} = this.cells[user]!;
    const grade = this.describeGrade(user);
    const files = page === undefined ? [] : [{
      filename: 'feedback.html', filepath: '/', filesize: page.length, timemodified: 1,
      fileurl: `${this.root}/webservice/pluginfile.php/${user}/feedback.html`,
    }];
    const plugins = [{type: 'file', fileareas: [{files}]}];
    return {
      lastattempt: {graded: points >= 0, gradingstatus: state},
      ...grade && this.isShown(user) && {feedback: {grade, plugins}},
    };
  }

  private describeItem(user: number) {
    const {points = -1, override} = this.cells[user]!;
    if (this.hidesGrades) return {cmid: 1};
    const own = points >= 0 && this.isShown(user) ? points + this.offset : null;
    return {cmid: 1, graderaw: override ?? own, gradeisoverridden: override !== undefined};
  }
}
