/**
 * Asks the command that serves the page.
 *
 * Promises: a request that gets no proper answer throws an error with a sentence for the marker.
 * Read next: ../edits/protocol.ts.
 */
import {MARKING_PATHS} from '../edits/protocol';
import type {
  CodeChange, Edit, EditAnswer, ServedLab, SubjectKey, SubjectMarks,
} from '../edits/protocol';
import {servedAddress} from './addresses';

const FORBIDDEN = 403;
const NOT_FOUND = 404;
const BAD_GATEWAYS = [502, 503, 504];
const ENDED = 'The command has ended. Start it again, and open the address that it prints.';
const RESTARTED = 'The command has been started again. Open the new address that it has printed.';

export function fetchLab(): Promise<ServedLab> {
  return ask(MARKING_PATHS.lab);
}

export function fetchSubject(key: SubjectKey): Promise<SubjectMarks> {
  return ask(`${MARKING_PATHS.subject}?key=${encodeURIComponent(key)}`);
}

export function fetchChanges(key: SubjectKey): Promise<readonly CodeChange[]> {
  return ask(`${MARKING_PATHS.changes}?key=${encodeURIComponent(key)}`);
}

export function sendEdit(edit: Edit): Promise<EditAnswer> {
  const headers = {'content-type': 'application/json'};
  return ask(MARKING_PATHS.save, {method: 'POST', headers, body: JSON.stringify(edit)});
}

export async function isMissing(address: string): Promise<boolean> {
  const response = await fetch(address).catch(() => undefined);
  return response?.status === NOT_FOUND;
}

/** Unlike `randomUUID`, this also works behind a proxy without https. */
export function drawEditId(): string {
  return crypto.getRandomValues(new Uint32Array(4)).join('-');
}

/** The page's policy lets no script parse HTML, so the browser parses the answer itself. */
export function fetchThisPage(): Promise<Document | undefined> {
  return new Promise(resolve => {
    const request = new XMLHttpRequest();
    request.open('GET', location.href);
    request.responseType = 'document';
    request.onloadend = () => resolve(request.responseXML ?? undefined);
    request.send();
  });
}

async function ask<Answer>(path: string, options: RequestInit = {}): Promise<Answer> {
  const reportEnd = (): never => {
    throw new Error(ENDED);
  };
  const response = await fetch(servedAddress(path), options).catch(reportEnd);
  const text = await response.text().catch(reportEnd);
  if (response.ok) return JSON.parse(text) as Answer;
  if (BAD_GATEWAYS.includes(response.status)) reportEnd();
  if (response.status === FORBIDDEN) throw new Error(RESTARTED);
  throw new Error(text.trim());
}
