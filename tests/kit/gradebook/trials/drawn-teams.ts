/**
 * Draws a term in which teams change, and staff decide about single students and whole teams.
 *
 * Students are numbers, and times are days. The first value of each list is the plainest, because
 * shrinking moves towards it.
 * Read next: trial-teams.ts, which enters a term; laws/any-teams.long.spec.ts.
 */
import * as fc from 'fast-check';

/** The first member uploads. */
export type Team = readonly number[];

export interface Upload {
  readonly lab: number;
  readonly members: Team;
  /** Each lab numbers its teams from 0, so a number says nothing about the members. */
  readonly teamNumber: number;
  readonly namedAfter: 'team' | 'id' | 'email' | 'all ids';
  readonly points: number;
  readonly day: number;
  /** No two uploads have the same files. */
  readonly version: string;
}

export interface Download {
  readonly type: 'download';
  readonly lab: number;
  readonly uploads: readonly Upload[];
  /** The roster excuses this student's submission, or only her if she has none in the download. */
  readonly excused?: number | undefined;
}

const PERSONAL_ACTS = [
  'adjustment', 'midterm', 'exam line', 'extension', 'extra days', 'excused days', 'tutor group',
  'override', 'hold', 'excuse',
] as const;
const UPLOAD_ACTS = ['withdrawal', 'entry for the group', 'excuse of a team'] as const;

export interface PersonalAct {
  readonly type: (typeof PERSONAL_ACTS)[number];
  readonly who: number;
  readonly lab: number;
  readonly amount: number;
}

export interface UploadAct {
  readonly type: (typeof UPLOAD_ACTS)[number];
  readonly upload: Upload;
}

export type Step = Download | PersonalAct | UploadAct;

export interface TeamTerm {
  readonly teamsByLab: Readonly<Record<number, readonly Team[]>>;
  /** The policy's entries of these students say `"alone": true`. */
  readonly alone: readonly number[];
  readonly steps: readonly Step[];
}

const PAIRS: readonly Team[] = [[0, 1], [2, 3], [4]];
/** Some teams outlast a change, so that constant partners are as common as former ones. */
const anyTeams = fc.constantFrom<readonly Team[]>(
  PAIRS,
  PAIRS,
  [[0], [2, 3], [1], [4]],
  [[0], [2, 3], [1, 4]],
  [[0, 2], [1, 3], [4]],
  [[4], [1, 0], [3], [2]],
  [[2, 3, 4], [0, 1]],
);
const anyStudent = fc.constantFrom(0, 0, 1, 1, 2, 2, 3, 4);
const anyLab = fc.constantFrom<number>(1, 1, 2, 2, 3);

const anyWork = fc.record({
  by: fc.constantFrom('team', 'team', 'team', 'team', 'team', 'last member', 'nobody'),
  namedAfter: fc.constantFrom('team', 'team', 'id', 'id', 'email', 'all ids'),
  points: fc.constantFrom(9, 8, 7, 6),
  day: fc.constantFrom(0, 1, 2, 3),
});

const anyAct = fc.record({
  type: fc.constantFrom(...PERSONAL_ACTS, ...UPLOAD_ACTS, 'override', 'excuse', 'withdrawal'),
  who: anyStudent,
  lab: anyLab,
  amount: fc.constantFrom(1, 2, 3),
  uploadIndex: fc.nat(11),
});

const anyWeek = fc.record({
  lab: anyLab,
  works: fc.array(anyWork, {minLength: 4, maxLength: 4}),
  excused: fc.option(anyStudent, {nil: undefined, freq: 2}),
  acts: fc.array(anyAct, {maxLength: 5, size: 'max'}),
});

type Drawn<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never;

interface TermOptions {
  /** Only a roster can excuse, name a team, or say that a member has handed in without her team. */
  readonly needsRoster: boolean;
}

class TermBuilder {
  readonly steps: Step[] = [];
  private standing: Upload[] = [];
  private hasRosterExcuse = false;

  constructor(private readonly options: TermOptions) {}

  addDownload(week: Drawn<typeof anyWeek>, teams: readonly Team[]): void {
    const {lab, works} = week;
    const uploads: Upload[] = [];
    for (const [teamNumber, team] of teams.entries()) {
      const {by, ...work} = works[teamNumber]!;
      if (by === 'nobody' && teamNumber > 0) continue;
      const isApart = by === 'last member' && this.options.needsRoster;
      const version = `step ${this.steps.length}, team ${teamNumber}`;
      const upload = {...work, lab, members: team, teamNumber, version};
      uploads.push(isApart ? {...upload, members: team.slice(-1), namedAfter: 'id'} : upload);
    }
    // A second roster with a column of excuses would take back those of the first.
    const mayExcuse = this.options.needsRoster && !this.hasRosterExcuse;
    const excused = mayExcuse ? week.excused : undefined;
    this.hasRosterExcuse ||= excused !== undefined;
    this.standing.push(...uploads);
    this.steps.push({type: 'download', lab, uploads, excused});
  }

  addAct({type, uploadIndex, ...act}: Drawn<typeof anyAct>): void {
    if (type !== 'withdrawal' && type !== 'entry for the group' && type !== 'excuse of a team') {
      this.steps.push({type, ...act});
      return;
    }
    const candidates = type === 'excuse of a team' ? this.listNamedTeams() : this.standing;
    const upload = candidates[uploadIndex % candidates.length];
    if (upload === undefined) return;
    if (type === 'withdrawal') this.standing = this.standing.filter(other => other !== upload);
    this.steps.push({type, upload});
  }

  private listNamedTeams(): readonly Upload[] {
    if (!this.options.needsRoster) return [];
    return this.standing.filter(({namedAfter}) => namedAfter === 'team');
  }
}

export function drawTeamTerms(options: TermOptions): fc.Arbitrary<TeamTerm> {
  return fc.record({
    teamsByLab: fc.record({1: anyTeams, 2: anyTeams, 3: anyTeams}),
    alone: fc.subarray([0, 1, 2]),
    weeks: fc.array(anyWeek, {minLength: 2, maxLength: 4}),
  }).map(({weeks, ...settings}) => {
    const {teamsByLab}: Pick<TeamTerm, 'teamsByLab'> = settings;
    const builder = new TermBuilder(options);
    for (const [index, week] of weeks.entries()) {
      // Every term has two labs, because teams change only from one lab to the next.
      const lab = index < 2 ? index + 1 : week.lab;
      builder.addDownload({...week, lab}, teamsByLab[lab]!);
      for (const act of week.acts) builder.addAct(act);
    }
    return {...settings, steps: builder.steps};
  });
}

function makeUploads(
  lab: number, teams: readonly Team[], namedAfter: readonly Upload['namedAfter'][],
): readonly Upload[] {
  return teams.map((members, teamNumber) => {
    const version = `lab ${lab}, team ${teamNumber}`;
    const work = {namedAfter: namedAfter[teamNumber]!, points: 9, day: 3, version};
    return {lab, members, teamNumber, ...work};
  });
}

/** The pairs are late, and change after lab 1. The new pair of 1 and 3 hands in nothing. */
export function makeTermWithAbsentPair(): TeamTerm {
  const newPairs = [[0, 2], [4], [1, 3]];
  return {
    teamsByLab: {1: PAIRS, 2: newPairs, 3: newPairs},
    alone: [],
    steps: [
      {type: 'download', lab: 1, uploads: makeUploads(1, PAIRS, ['id', 'id', 'id'])},
      {type: 'download', lab: 2, uploads: makeUploads(2, newPairs.slice(0, 2), ['id', 'id'])},
    ],
  };
}

/** The pairs of lab 1 have new partners in lab 2, in which only student 4 hands in. */
export function makeTermWithAbsentPairs(): TeamTerm {
  const term = makeTermWithAbsentPair();
  const uploads = makeUploads(2, [[4]], ['id']);
  return {...term, steps: term.steps.with(1, {type: 'download', lab: 2, uploads})};
}

/** The pairs are late, and each shares one grade until a midterm. */
export function makeTermWithLatePairs(): TeamTerm {
  const {steps} = makeTermWithAbsentPair();
  return {teamsByLab: {1: PAIRS, 2: PAIRS, 3: PAIRS}, alone: [], steps: steps.slice(0, 1)};
}

/** Excuses and an extension for lab 1 must not reach the partners of lab 2. Few draws have this. */
export function makeTermWithNewPartners(): TeamTerm {
  const [early, late] = [[[0, 1], [2], [3], [4]], [[0, 2], [3, 4]]];
  const uploads = makeUploads(1, early, ['team', 'id', 'id', 'id']);
  return {
    teamsByLab: {1: early, 2: late, 3: late},
    alone: [],
    steps: [
      {type: 'download', lab: 1, uploads, excused: 4},
      {type: 'excuse of a team', upload: uploads[0]!},
      {type: 'download', lab: 2, uploads: makeUploads(2, late, ['team', 'all ids'])},
      {type: 'extension', who: 0, lab: 1, amount: 3},
    ],
  };
}
