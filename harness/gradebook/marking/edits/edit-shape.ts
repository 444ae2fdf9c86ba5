/**
 * Checks that a request from a page has the shape of an edit.
 *
 * Read next: protocol.ts; save-edit.ts.
 */
import {isRecord} from '../../../host/json';
import type {Edit} from './protocol';

type Fields = Readonly<Record<string, unknown>>;

const EDIT_ID = /^[\w-]{8,64}$/;
/** A checksum is the name of a folder, so it must not be a path. */
const CHECKSUM = /^\w{0,64}$/;
const ENTRY_ID = /^[\w.-]{1,64}$/;

export function isEdit(request: unknown): request is Edit {
  if (!isRecord(request)) return false;
  const {id, type, subject, seen} = request;
  if (!fits(id, EDIT_ID) || typeof subject !== 'string') return false;
  if (type === 'settle') return typeof request['choice'] === 'string';
  if (!isSeen(seen)) return false;
  const {item, isGiven, places} = request;
  if (item !== undefined && !fits(item, ENTRY_ID)) return false;
  if (type === 'set') return hasValue(request) && isAddress(request['address']);
  if (!Array.isArray(places) || !places.every(isAddress)) return false;
  return type === 'tick' && item !== undefined && typeof isGiven === 'boolean';
}

function isSeen(seen: unknown): boolean {
  if (!isRecord(seen) || !hasValue(seen) || !fits(seen['checksum'], CHECKSUM)) return false;
  const {acts} = seen;
  return Array.isArray(acts) && acts.every(id => typeof id === 'string');
}

function isAddress(address: unknown): boolean {
  if (!isRecord(address)) return false;
  const {kind, name, file, line, id} = address;
  if (kind === 'adjustment') return id === undefined;
  if (kind === 'column') return id === undefined && typeof name === 'string';
  if (id !== undefined && !fits(id, ENTRY_ID)) return false;
  if (kind === 'comment') return file === undefined;
  const isLine = kind === 'line' || kind === 'former line';
  return isLine && typeof file === 'string' && Number.isSafeInteger(line);
}

function hasValue({value, reason = '', points = ''}: Fields): boolean {
  return [value, reason, points].every(part => typeof part === 'string');
}

function fits(value: unknown, pattern: RegExp): boolean {
  return typeof value === 'string' && pattern.test(value);
}
