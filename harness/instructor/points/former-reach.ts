/**
 * The reach of the settings in a policy that was stored before version 3 of the rules.
 *
 * Those kits looked names up in rows, so an id could mean a pair's folder. Stored totals must stay
 * until a command records today's policy and prints what moves.
 * Read next: reach.ts, for today's rules; rule-changes.ts.
 */
import type {HandIns} from '../journal/hand-ins';
import type {RunLine} from '../journal/journal';
import {excusedByStudent} from '../journal/telling-runs';
import type {People, Row} from '../people/people';
import type {Person} from '../people/register';
import type {Policy, StudentPolicy} from './policy';
import type {ReachedSettings} from './reach';
import {StudentRules} from './student-rules';

export interface StoredClass {
  readonly runs: readonly RunLine[];
  readonly handIns: HandIns;
  readonly people: People;
  readonly teams: readonly Row[];
}

export class FormerReach implements ReachedSettings {
  private readonly people: People;
  private readonly rules: StudentRules;
  private readonly excusedByName: ReadonlyMap<string, readonly number[]>;
  private readonly handIns: HandIns;

  constructor(policy: Policy, {runs, handIns, people, teams}: StoredClass) {
    this.people = people;
    this.rules = new StudentRules(policy, teams);
    this.excusedByName = excusedByStudent([...runs, ...handIns.lists], teams);
    this.handIns = handIns;
  }

  settingsFor(row: Row): readonly StudentPolicy[] {
    const entries = this.rules.entriesFor(row.team ?? row);
    const excused = row.names.map(name => this.excusedByName.get(name)).find(Boolean) ?? [];
    return [...entries.map(({labs: _extensions, ...entry}) => entry), {excused}];
  }

  extensionsFor(team: readonly Person[], lab: number, row: Row): readonly StudentPolicy[] {
    const ofLab = row.handIns.filter(({asked}) => asked.includes(lab));
    const names = new Set([
      ...ofLab.map(({submission}) => submission),
      ...row.names.filter(name => !this.handIns.of(name).some(({asked}) => asked.includes(lab))),
    ]);
    const students = team.flatMap(({student}) => student ?? []);
    // Gradings before schema 8 missed an extension under a partner's id.
    const ofPartners = ofLab.filter(({schema = 0}) => schema >= 8)
      .flatMap(handIn => this.people.ownersOf(handIn))
      .filter(partner => !row.people.includes(partner))
      .flatMap(({student = {}}) => this.rules.extensionsUnderOwnName(student, lab));
    return [...this.rules.extensionsFor({names: [...names], students}, lab), ...ofPartners];
  }

  excusedDaysOf(group: readonly Person[], names: readonly string[]): number {
    return this.rules.excusedDaysFor({names, students: group.flatMap(one => one.student ?? [])});
  }
}
