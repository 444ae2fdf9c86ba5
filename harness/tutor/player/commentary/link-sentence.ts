/**
 * Tells in one sentence which servers can still reach each other.
 *
 * Read next: commentator.ts.
 */
import type {CutLinks} from '../../../feedback/picture/timeline';
import {listNames} from './sentences';

export function describeLinks(servers: readonly string[], {links}: CutLinks): string {
  if (links.length === 0) return 'All links work again.';
  // A link is listed once for each direction that is cut.
  const oneWay = links.filter(([from, to]) => !isCut(links, to, from));
  const cuts = links.filter(([from, to]) => from < to && isCut(links, to, from));
  if (oneWay.length > 0) return describeOneWayCuts(oneWay, oneWay.length + cuts.length);
  const groups = groupServers(servers, links).sort((a, b) => a.length - b.length);
  const [smaller, larger] = groups;
  if (groups.length > 2) return `The cluster is split into ${groups.length} parts.`;
  if (larger === undefined) {
    if (cuts.length > 1) return `${cuts.length} links are cut.`;
    return `The link between ${listNames(cuts[0]!)} is cut.`;
  }
  if (smaller!.length === 1) return `${smaller![0]} is cut off from the others.`;
  return `The cluster is split: ${listNames(smaller!)} cannot reach ${listNames(larger)}.`;
}

function describeOneWayCuts(oneWay: CutLinks['links'], cutCount: number): string {
  const [from, to] = oneWay[0]!;
  if (cutCount === 1) return `Messages from ${from} do not reach ${to}.`;
  return `${cutCount} links are cut, ${oneWay.length} of them in only one direction.`;
}

function isCut(cuts: CutLinks['links'], sender: string, receiver: string): boolean {
  return cuts.some(([from, to]) => from === sender && to === receiver);
}

function groupServers(servers: readonly string[], cuts: CutLinks['links']): string[][] {
  let groups: string[][] = [];
  for (const server of servers) {
    const isLinked = (other: string): boolean => !isCut(cuts, server, other);
    const reached = groups.filter(group => group.some(isLinked));
    const apart = groups.filter(group => !reached.includes(group));
    groups = [...apart, [...reached.flat(), server].sort()];
  }
  return groups;
}
