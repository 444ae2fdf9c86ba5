/**
 * The guesses about who is who that journals before schema 4 need to keep their totals.
 *
 * In those journals a claim about a submission's name held for the whole term, so they count as one
 * assignment without a time. No claim that this kit writes is read by these rules.
 * Read next: sightings.ts, which has today's rules.
 */
import type {PlatformName} from '../../grade/intake/submission';
import type {Student} from '../../grade/model/grade';
import {groupKey} from '../model/group-names';
import {isForOneAssignment, platformNameIn} from './identity-keys';
import type {Mention, Owners} from './sightings';

type OldMention = Omit<Mention, 'at' | 'labs' | 'isOld'>;

/** Earlier kits did not record a download's platform, but its name or a Canvas number tells it. */
export function oldMention(mention: OldMention, stated: readonly Student[]): Mention {
  const {platformName = canvasNameIn(stated) ?? platformNameIn(mention.submission)} = mention;
  return {...mention, platformName, at: '', isOld: true};
}

export class OldClaims {
  private readonly byName = new Map<string, Mention>();
  private readonly byTeam = new Map<string, Mention>();

  /** @param claims the one that counts most comes last. */
  constructor(claims: readonly Mention[]) {
    for (const claim of claims) {
      this.byName.set(claim.submission, claim);
      const team = groupKey(claim.platformName?.name ?? '');
      if (claim.students.length > 1 && team !== '') this.byTeam.set(team, claim);
    }
  }

  /** Returns undefined if no old line names the students. */
  ownersOf(mention: Mention): Owners | undefined {
    const {submission, platformName, students} = mention;
    const newest = this.byName.get(submission);
    const isUnique = platformName !== undefined && isForOneAssignment(platformName);
    return (students.length > 0 && !isUnique ? mention : newest) ??
      this.byTeam.get(groupKey(platformName?.name ?? ''));
  }
}

function canvasNameIn([student, ...others]: readonly Student[]): PlatformName | undefined {
  return student?.canvasId === undefined || others.length > 0
    ? undefined : {platform: 'canvas', number: student.canvasId};
}
