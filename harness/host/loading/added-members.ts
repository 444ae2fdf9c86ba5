/**
 * Gives a stand-in's classes the members that a student has added to her own.
 *
 * Promises: her file is evaluated only when such a member is used. A member that cannot work on the
 * stand-in throws an error that the grader recognizes.
 * Read next: joined-exports.ts; grade/engine/stand-in-subject.ts, which finds them.
 */
import type {Evaluation} from './joined-exports';

export const LOST_MEMBER = 'the stand-in lacks an added member';
const ITERATOR = '[Symbol.iterator]';
const CONVERSIONS = ['toJSON', 'toString', 'valueOf'];

type Method = (this: object, ...args: unknown[]) => unknown;

export interface AddedMember {
  readonly className: string;
  readonly name: string;
  readonly isStatic: boolean;
  /** True for her own fields, and for methods that use them. A stand-in never fills those. */
  readonly needsOwnState: boolean;
  /** True for her own fields that her class uses. A stand-in would ignore a new value. */
  readonly refusesWrites?: boolean;
  /** The skeleton's protected fields have other names in a stand-in, and her methods use them. */
  readonly nameInBuild?: string | undefined;
}

/** The student's file that a stand-in replaces. */
export interface Original {
  /** Its name in the import table. */
  readonly name: string;
  readonly members: readonly AddedMember[];
}

export function addMembers(
  standIn: object, {name, members}: Original, evaluate: (name: string) => Evaluation,
): void {
  for (const member of members) {
    const key = member.name === ITERATOR ? Symbol.iterator : member.name;
    const owner = findOwner(standIn, member);
    if (owner === undefined || Object.hasOwn(owner, key)) continue;
    const findOriginal = (): object | undefined =>
      (member.needsOwnState ? undefined : findOwner(evaluate(name).exports, member));
    const read = (target: object): unknown => {
      if (member.nameInBuild !== undefined) return Reflect.get(target, member.nameInBuild);
      const original = findOriginal();
      if (original === undefined) throw new Error(LOST_MEMBER);
      return Reflect.get(original, key, target);
    };
    Object.defineProperty(owner, key, {
      configurable: true,
      get(this: object): unknown {
        return CONVERSIONS.includes(member.name) ? makeConversion(member.name, read) : read(this);
      },
      set(this: object, value: unknown): void {
        if (member.refusesWrites === true) throw new Error(LOST_MEMBER);
        const setter = Reflect.getOwnPropertyDescriptor(findOriginal() ?? {}, key)?.set;
        const field = {value, writable: true, enumerable: true, configurable: true};
        if (setter === undefined) Object.defineProperty(this, key, field);
        else setter.call(this, value);
      },
    });
  }
}

/** A print must not fail a test, so a conversion that cannot work falls back on the default. */
function makeConversion(name: string, read: (target: object) => unknown): Method {
  return function convert(...args) {
    try {
      return (read(this) as Method).apply(this, args);
    } catch (error) {
      const isLost = error instanceof Error && error.message === LOST_MEMBER;
      // JSON.stringify always passes a key.
      const isCalledDirectly = name === 'toJSON' && args.length === 0;
      if (!isLost || isCalledDirectly) throw error;
      return name === 'toString' ? Object.prototype.toString.call(this) : this;
    }
  };
}

function findOwner(exports: object, {className, isStatic}: AddedMember): object | undefined {
  const exported: unknown = Reflect.get(exports, className);
  if (typeof exported !== 'function') return undefined;
  return isStatic ? exported : exported.prototype as object;
}
