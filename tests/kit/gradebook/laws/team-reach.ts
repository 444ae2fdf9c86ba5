/**
 * The tests' own table of whom each act or setting reaches.
 *
 * It computes no points and imports nothing of the kit. Where the manual leaves a choice, it says
 * who must be reached, and who may be.
 * Read next: any-teams.long.spec.ts.
 */
import type {Step, TeamTerm, Upload} from '../trials/drawn-teams';

export interface Ruling {
  /** 'hold', 'override', or an excuse such as 'excuse 1'. */
  readonly name: string;
  /** Status need not list these students. */
  readonly named: readonly number[];
  readonly surely: readonly number[];
  readonly atMost: readonly number[];
}

export class Reach {
  private readonly steps: Step[] = [];
  private readonly uploads: Upload[] = [];
  private readonly withdrawn = new Set<Upload>();

  constructor(private readonly term: TeamTerm) {}

  /** Takes the next step, and returns the students whose grades it may change. */
  take(step: Step): readonly number[] {
    const before = this.listRulings();
    this.steps.push(step);
    if (step.type === 'download') this.uploads.push(...step.uploads);
    if (step.type === 'withdrawal') this.withdrawn.add(step.upload);
    // A ruling follows the submissions, so a grading or a withdrawal can start or end its sharing.
    const isAboutWork = step.type === 'download' || step.type === 'withdrawal';
    const rulings = isAboutWork ? [...before, ...this.listRulings()] : [];
    const sharers = rulings
      .flatMap(({named, atMost}) => atMost.filter(who => !named.includes(who)));
    return [...this.listReached(step), ...sharers];
  }

  listRulings(): readonly Ruling[] {
    return this.steps.flatMap(step => this.findRuling(step) ?? []);
  }

  private listReached(step: Step): readonly number[] {
    switch (step.type) {
      case 'adjustment':
      case 'midterm':
      case 'exam line':
        return [step.who];
      case 'download':
        return [...step.uploads.flatMap(({members}) => members), ...this.listRuled(step)];
      case 'withdrawal':
        return step.upload.members;
      case 'entry for the group':
        return this.listTeam(step.upload.members[0]!, step.upload.lab);
      case 'extension':
      case 'extra days':
        return this.listTeam(step.who, step.lab);
      case 'excused days':
      case 'tutor group':
        return listOwners(step.who, this.uploads);
      case 'excuse of a team':
      case 'override':
      case 'hold':
      case 'excuse':
        return this.listRuled(step);
    }
  }

  private listRuled(step: Step): readonly number[] {
    return this.findRuling(step)?.atMost ?? [];
  }

  private findRuling(step: Step): Ruling | undefined {
    if (step.type === 'download' && step.excused !== undefined) {
      const team = listOwners(step.excused, step.uploads);
      return {name: `excuse ${step.lab}`, named: team, surely: team, atMost: team};
    }
    if (step.type === 'excuse of a team') {
      const {lab, members} = step.upload;
      return {name: `excuse ${lab}`, named: members, surely: members, atMost: members};
    }
    if (step.type === 'excuse') return this.followEntry(`excuse ${step.lab}`, step.who);
    if (step.type === 'override' || step.type === 'hold') {
      return this.followEntry(step.type, step.who);
    }
    return undefined;
  }

  private followEntry(name: string, student: number): Ruling {
    const named = [student];
    if (this.term.alone.includes(student)) return {name, named, surely: named, atMost: named};
    // The manual does not say whether a withdrawn submission still makes or parts partners.
    const counting = this.uploads.filter(upload => !this.withdrawn.has(upload));
    const byAll = listConstantPartners(student, this.uploads);
    const byCounting = listConstantPartners(student, counting);
    const surely = byAll.filter(who => byCounting.includes(who));
    return {name, named, surely, atMost: [...byAll, ...byCounting]};
  }

  private listTeam(who: number, lab: number): readonly number[] {
    return listOwners(who, this.uploads.filter(upload => upload.lab === lab));
  }
}

/** Lists the student, and everybody who shares one of these uploads with her. */
function listOwners(who: number, uploads: readonly Upload[]): readonly number[] {
  const teams = uploads.map(({members}) => members).filter(members => members.includes(who));
  return [...new Set([who, ...teams.flat()])];
}

/** Lists the student, and everybody who has handed in exactly what she has. */
function listConstantPartners(who: number, uploads: readonly Upload[]): readonly number[] {
  return listOwners(who, uploads).filter(partner =>
    uploads.every(({members}) => members.includes(partner) === members.includes(who)));
}
