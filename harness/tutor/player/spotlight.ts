/**
 * Finds the parts of the picture that a caption speaks of, for a lecture that assumes no knowledge.
 *
 * A part stays hidden until a caption has named it. From then on it fades while no caption does.
 * Read next: page/film-show.ts.
 */
import type {Shot} from '../../feedback/picture/film';
import type {DrawnFlight, Timeline} from '../../feedback/picture/timeline';

const SERVER = /\bS\d\b/g;
const ALL_SERVERS = /\b(servers|followers|others|three|leader|majorit)/;
const LOGS = /\b(logs?|entry|entries|commit)|"/;
const MESSAGES = /\b(messages|asks|votes?|refuses|sends|replies|heartbeats|tells)\b/;

export interface Spotlight {
  /** Undefined if the caption speaks of all servers. */
  readonly servers: readonly string[] | undefined;
  readonly logs: 'hidden' | 'faded' | 'lit';
  readonly hasMessages: boolean;
  readonly isTermKnown: boolean;
  readonly isCommitKnown: boolean;
  readonly isClientKnown: boolean;
}

export function spotlightAt(captions: readonly string[], step: number): Spotlight {
  const caption = captions[step]!;
  const soFar = captions.slice(0, step + 1).join(' ');
  const named = caption.match(SERVER) ?? undefined;
  const fadedLogs = LOGS.test(soFar) ? 'faded' : 'hidden';
  return {
    servers: ALL_SERVERS.test(caption) ? undefined : named,
    logs: LOGS.test(caption) ? 'lit' : fadedLogs,
    hasMessages: MESSAGES.test(caption),
    isTermKnown: /\bterm\b/.test(soFar),
    isCommitKnown: /\bcommit/.test(soFar),
    isClientKnown: /\bclient\b/.test(soFar),
  };
}

/** Keeps the messages of a step: those that arrive in it, and new ones if the caption has some. */
export function narrowToSpotlight({timeline, from, to}: Shot, spotlight: Spotlight): Timeline {
  const isInStep = (event = Infinity): boolean => event > from.event && event <= to.event;
  const isShown = ({sentEvent, end}: DrawnFlight): boolean =>
    isInStep(end?.event) || (spotlight.hasMessages && isInStep(sentEvent));
  return {...timeline, flights: timeline.flights.filter(isShown)};
}
