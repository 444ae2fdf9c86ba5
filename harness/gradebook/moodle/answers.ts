/**
 * The answers of Moodle's web services, as types and as JSON schemas.
 *
 * Both have only the fields that the kit reads. All times are in seconds since 1970, and 0 is none.
 * Read next: site.ts, which checks each answer; tests/kit/gradebook/moodle/, which has recorded
 * ones.
 */

export interface AssignmentAnswer {
  readonly id: number;
  /** The number in the address of its page. */
  readonly cmid: number;
  readonly name: string;
  readonly duedate: number;
  /** The maximum. It is negative for a scale, and 0 if the assignment has no grades. */
  readonly grade: number;
  readonly teamsubmission: number;
  /** It is 1 if students must press a button to submit. */
  readonly submissiondrafts?: number;
  readonly requireallteammemberssubmit?: number;
  readonly blindmarking: number;
  readonly revealidentities: number;
  readonly attemptreopenmethod: string;
  /** -1 means any number. */
  readonly maxattempts: number;
  readonly markingworkflow: number;
  readonly markingallocation?: number;
  /** Moodle 4 lacks these three settings. */
  readonly gradepenalty?: number;
  readonly markercount?: number;
  readonly optionalmarkercount?: number;
  readonly configs: readonly Readonly<Record<'plugin' | 'subtype' | 'name' | 'value', string>>[];
}

export interface FileAnswer {
  readonly filename: string;
  readonly filepath: string;
  readonly filesize: number;
  readonly fileurl: string;
  readonly timemodified: number;
}

export interface PluginAnswer {
  readonly type: string;
  readonly fileareas?: readonly {readonly files?: readonly FileAnswer[]}[];
  readonly editorfields?: readonly {readonly text: string; readonly format: number}[];
}

export interface SubmissionAnswer {
  /** It is 0 in a group's submission. */
  readonly userid: number;
  readonly groupid: number;
  readonly attemptnumber: number;
  /** 'new', 'draft', 'submitted' or 'reopened'. */
  readonly status: string;
  readonly timemodified: number;
  readonly plugins?: readonly PluginAnswer[];
}

export interface GradeAnswer {
  readonly id: number;
  readonly userid: number;
  /** It is -1 or empty if there is no grade. */
  readonly grade: string | null;
  /** It is -1 until somebody saves the grade. */
  readonly grader: number;
  readonly timemodified: number;
}

interface ParticipantAnswer {
  readonly id: number;
  readonly fullname: string;
  readonly email?: string;
  readonly idnumber?: string;
  readonly groupid?: number;
  readonly groupname?: string;
}

/** Moodle gives only the fields that were asked for, and that the login may see. */
export interface UserAnswer {
  readonly id: number;
  readonly fullname?: string;
  readonly email?: string;
  readonly idnumber?: string;
}

interface FlagsAnswer {
  readonly userid: number;
  readonly extensionduedate: number;
}

export interface GradeItemAnswer {
  readonly cmid?: number;
  /** The gradebook's final grade. The user report omits it and the flags if it hides grades. */
  readonly graderaw?: number | null;
  readonly locked?: boolean | null;
  readonly gradeishidden?: boolean;
  readonly gradeislocked?: boolean | null;
  readonly gradeisoverridden?: boolean | null;
}

export interface StatusAnswer {
  readonly lastattempt: {
    readonly graded: boolean;
    /** With marking workflow, it is her marking state. */
    readonly gradingstatus: string;
    /** A member of a group gets one of her own when the group hands in. */
    readonly submission?: Pick<SubmissionAnswer, 'attemptnumber'> &
      Partial<Pick<SubmissionAnswer, 'status' | 'timemodified'>>;
  };
  /** Moodle shows the grade and its plugins only once they are released. */
  readonly feedback?: {readonly grade?: GradeAnswer; readonly plugins?: readonly PluginAnswer[]};
  readonly previousattempts?: readonly {
    readonly attemptnumber: number;
    readonly submission?: SubmissionAnswer;
    readonly grade?: GradeAnswer;
    readonly feedbackplugins?: readonly PluginAnswer[];
  }[];
}

type OfAssignments<Name extends string, Item> =
  {readonly assignments: readonly Readonly<Record<Name, readonly Item[]>>[]};

/** The answer of each function, and of the two pages for tokens and uploads. */
export interface Answers {
  mod_assign_get_assignments:
    {readonly courses: readonly {readonly assignments: readonly AssignmentAnswer[]}[]};
  /** Only a login that may edit the assignment gets its method. It is null for simple grading. */
  core_course_get_course_module:
    {readonly cm: {readonly advancedgrading?: readonly {readonly method: string | null}[]}};
  core_enrol_get_enrolled_users: readonly UserAnswer[];
  mod_assign_list_participants: readonly ParticipantAnswer[];
  mod_assign_get_participant: {readonly duedate: number};
  mod_assign_get_submissions: OfAssignments<'submissions', SubmissionAnswer>;
  mod_assign_get_submission_status: StatusAnswer;
  mod_assign_get_user_flags: OfAssignments<'userflags', FlagsAnswer>;
  mod_assign_get_user_mappings:
    OfAssignments<'mappings', {readonly id: number; readonly userid: number}>;
  mod_assign_get_grades: OfAssignments<'grades', GradeAnswer>;
  mod_assign_save_grade: null;
  gradereport_user_get_grade_items: {
    readonly usergrades:
      readonly {readonly userid: number; readonly gradeitems: readonly GradeItemAnswer[]}[];
  };
  core_files_get_unused_draft_itemid: {readonly itemid: number};
  /** The release reads like '5.3.2 (Build: 20261207)'. */
  core_webservice_get_site_info: {readonly release?: string};
  'login/token.php': {readonly token: string};
  'webservice/upload.php': readonly {readonly itemid: number}[];
}

type Fields = Readonly<Record<string, object>>;

const INTEGER = {type: 'integer'};
const TEXT = {type: 'string'};
const FLAG = {type: 'boolean', nullable: true};

function record(required: Fields, optional: Fields = {}): object {
  return {type: 'object', required: Object.keys(required), properties: {...required, ...optional}};
}

function list(required: Fields, optional: Fields = {}): object {
  return {type: 'array', items: record(required, optional)};
}

function integers(...names: readonly string[]): Fields {
  return Object.fromEntries(names.map(name => [name, INTEGER]));
}

const FILES =
  list({filename: TEXT, filepath: TEXT, fileurl: TEXT, ...integers('filesize', 'timemodified')});
const PLUGINS = list({type: TEXT},
  {fileareas: list({}, {files: FILES}), editorfields: list({text: TEXT, format: INTEGER})});
const SUBMISSION = record(
  {status: TEXT, ...integers('userid', 'groupid', 'attemptnumber', 'timemodified')},
  {plugins: PLUGINS});
const GRADE = record(
  {grade: {...TEXT, nullable: true}, ...integers('id', 'userid', 'grader', 'timemodified')});
const ASSIGNMENTS = list({
  name: TEXT, attemptreopenmethod: TEXT,
  configs: list({plugin: TEXT, subtype: TEXT, name: TEXT, value: TEXT}),
  ...integers('id', 'cmid', 'duedate', 'grade', 'teamsubmission', 'blindmarking',
    'revealidentities', 'maxattempts', 'markingworkflow'),
}, integers('markingallocation', 'gradepenalty', 'markercount', 'optionalmarkercount',
  'submissiondrafts', 'requireallteammemberssubmit'));

function ofAssignments(name: string, items: object): object {
  return record({assignments: list({[name]: {type: 'array', items}})});
}

export const SCHEMAS: Readonly<Record<keyof Answers, object>> = {
  mod_assign_get_assignments: record({courses: list({assignments: ASSIGNMENTS})}),
  core_course_get_course_module:
    record({cm: record({}, {advancedgrading: list({method: {...TEXT, nullable: true}})})}),
  core_enrol_get_enrolled_users: list({id: INTEGER}, {fullname: TEXT, email: TEXT, idnumber: TEXT}),
  mod_assign_list_participants: list({id: INTEGER, fullname: TEXT},
    {email: TEXT, idnumber: TEXT, groupid: INTEGER, groupname: TEXT}),
  mod_assign_get_participant: record({duedate: INTEGER}),
  mod_assign_get_submissions: ofAssignments('submissions', SUBMISSION),
  mod_assign_get_submission_status: record({
    lastattempt: record({graded: {type: 'boolean'}, gradingstatus: TEXT},
      {submission: record({attemptnumber: INTEGER}, {status: TEXT, timemodified: INTEGER})}),
  }, {
    feedback: record({}, {grade: GRADE, plugins: PLUGINS}),
    previousattempts: list({attemptnumber: INTEGER},
      {submission: SUBMISSION, grade: GRADE, feedbackplugins: PLUGINS}),
  }),
  mod_assign_get_user_flags:
    ofAssignments('userflags', record(integers('userid', 'extensionduedate'))),
  mod_assign_get_user_mappings: ofAssignments('mappings', record(integers('id', 'userid'))),
  mod_assign_get_grades: ofAssignments('grades', GRADE),
  mod_assign_save_grade: {type: 'null'},
  gradereport_user_get_grade_items: record({usergrades: list({
    userid: INTEGER,
    gradeitems: list({}, {
      cmid: INTEGER, graderaw: {type: 'number', nullable: true}, locked: FLAG, gradeishidden: FLAG,
      gradeislocked: FLAG, gradeisoverridden: FLAG,
    }),
  })}),
  core_files_get_unused_draft_itemid: record({itemid: INTEGER}),
  core_webservice_get_site_info: record({}, {release: TEXT}),
  'login/token.php': record({token: {...TEXT, pattern: '^[A-Za-z0-9]+$'}}),
  'webservice/upload.php': {...list({itemid: INTEGER}), minItems: 1},
};

/** Lists the files of a submission or of a grade. */
export function listFiles(plugins: readonly PluginAnswer[] = []): readonly FileAnswer[] {
  return plugins.filter(({type}) => type === 'file')
    .flatMap(({fileareas = []}) => fileareas).flatMap(({files = []}) => files);
}
