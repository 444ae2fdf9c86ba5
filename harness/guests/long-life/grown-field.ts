/**
 * Finds the field of a student's object that grows with the work, so that a failure can name it.
 *
 * Promises: the search calls no getter, proxy or iterator of the student, and its depth and width
 * are limited. It counts items, never bytes, so every host gives the same answer.
 * Does not: see closures, #private fields or variables of a module. No verdict depends on it.
 * Read next: kept-memory.ts, which gives the verdict; tests/6-timing/long-life.ts, which asks.
 */
import {isBuiltIn, isMap, isSet} from '../../host/surroundings';

const DEPTH_MAX = 6;
/** The search ends before a level that has more objects than this. */
const LEVEL_OBJECTS_MAX = 100_000;
/** A field counts as growing if it gains this many items per piece of work. */
const GROWTH_MIN = 1 / 4;

/** A student's object, and the work that may make it grow. */
export interface Workload<Subject extends object = object> {
  readonly subject: Subject;
  readonly work: (times: number) => void | Promise<void>;
}

export interface GrownField {
  readonly className: string;
  readonly field: string;
  /** Items of the field's collection, or of the collections in it. */
  readonly items: number;
}

interface Reached {
  readonly value: object;
  /** The nearest instance of a class on the way to the value, and its field. */
  readonly holder?: Omit<GrownField, 'items'> | undefined;
}

/** Does the work in two halves, and returns the outermost field that grew in the second one. */
export async function findGrownField(
  {subject, work}: Workload, times: number, progress: () => void,
): Promise<GrownField | null> {
  // The first half fills caches that have a limit.
  await work(times / 2);
  progress();
  const before = countItems(subject);
  progress();
  await work(times / 2);
  progress();
  for (const [key, found] of countItems(subject)) {
    const growth = found.items - (before.get(key)?.items ?? Infinity);
    if (growth >= GROWTH_MIN * times / 2) return found;
  }
  return null;
}

/** Counts the items of each field at each depth, breadth first. */
function countItems(subject: object): ReadonlyMap<string, GrownField> {
  const counts = new Map<string, GrownField>();
  const seen = new Set<object>();
  let level: Reached[] = [{value: subject}];
  for (let depth = 0; depth < DEPTH_MAX && level.length <= LEVEL_OBJECTS_MAX; depth++) {
    const next: Reached[] = [];
    for (const {value, holder} of level) {
      if (seen.has(value) || isBuiltIn('Proxy', value) || ArrayBuffer.isView(value)) continue;
      seen.add(value);
      const className = findClassName(value);
      const children = listChildren(value);
      for (const [field, child] of children) {
        if (typeof child !== 'object' || child === null) continue;
        next.push({value: child, holder: className === undefined ? holder : {className, field}});
      }
      if (className !== undefined || holder === undefined) continue;
      const key = `${depth} ${holder.className} ${holder.field}`;
      counts.set(key, {...holder, items: (counts.get(key)?.items ?? 0) + children.length});
    }
    level = next;
  }
  return counts;
}

/** Returns undefined for collections and plain objects. */
function findClassName(value: object): string | undefined {
  if (Array.isArray(value) || isMap(value) || isSet(value)) return undefined;
  const name = readOwn(readOwn(Object.getPrototypeOf(value), 'constructor'), 'name');
  return typeof name === 'string' && name !== 'Object' ? name : undefined;
}

function listChildren(value: object): readonly (readonly [field: string, child: unknown])[] {
  if (isMap(value)) return Array.from(Map.prototype.values.call(value), one => ['', one]);
  if (isSet(value)) return Array.from(Set.prototype.values.call(value), one => ['', one]);
  return Object.keys(value).map(field => [field, readOwn(value, field)]);
}

/** Reads a property without running a getter or a proxy. */
function readOwn(owner: unknown, name: string): unknown {
  if (owner === null || owner === undefined || isBuiltIn('Proxy', owner)) return undefined;
  return Object.getOwnPropertyDescriptor(owner, name)?.value;
}
