/**
 * Packs the correct variants of a lab into teams, so that one run of the lab tries many of them.
 *
 * Promises: each alternative and each freedom whose files a lab runs is in one team of that lab. No
 * two members of a team replace the same file.
 * Read next: ../scenario/team-tests.ts, which runs them.
 */
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {allLabs, needsOf} from '../../../harness/scenario/labs';
import type {Lab} from '../../../harness/scenario/labs';
import type {Subject} from '../../../harness/scenario/subject';
import {allFreedoms, groupsOf, isFor, layOver} from '../freedoms/lay-over';
import {alternativesOf} from './all-alternatives';

export type Team = readonly Subject[];

/** The alternatives of a lab and of the labs that it builds on. */
export function alternativesRunBy(lab: Lab): readonly Subject[] {
  const numbers = [...needsOf(lab.number).labs, lab.number];
  return allLabs().filter(({number}) => numbers.includes(number)).flatMap(alternativesOf);
}

/** The freedoms that a lab runs. Those that fit into the same files are one subject. */
export function freedomsRunBy(lab: Lab): readonly Subject[] {
  const allowed = allFreedoms().filter(one => one.forbiddenBy === undefined && isFor(lab, one));
  return groupsOf(allowed).map(group => ({
    ...layOver(...group), name: `freedoms ${group.map(({id}) => id).join(' + ')}`,
  }));
}

/** Each variant joins the first team that has a place for it. */
export function packIntoTeams(variants: readonly Subject[]): readonly Team[] {
  const teams: Subject[][] = [];
  for (const variant of variants) {
    const team = teams.find(one => !one.some(other => replaceTheSame(other, variant)));
    if (team === undefined) teams.push([variant]);
    else team.push(variant);
  }
  return teams;
}

/** The reference with the files of all members laid over it. */
export function teamSubject(team: Team): Subject {
  return {
    name: team.map(({name}) => name).join(', '), folder: path.join(root, 'reference'),
    overlay: Object.fromEntries(team.flatMap(({overlay = {}}) => Object.entries(overlay))),
  };
}

function replaceTheSame(one: Subject, other: Subject): boolean {
  return Object.keys(one.overlay ?? {}).some(file => file in (other.overlay ?? {}));
}
