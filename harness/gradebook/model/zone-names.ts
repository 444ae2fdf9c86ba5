/**
 * Tells the names of time zones that mean one place from those that may mislead.
 *
 * Node.js takes `BST` for Bangladesh, and `EST` for a zone without summer time. `Etc/GMT-5` is five
 * hours ahead of UTC, and not behind it.
 * Read next: commands/course/course-new.ts, which refuses such names; commands/items/zone-items.ts.
 */
const USUAL_MEANINGS: readonly (readonly [names: RegExp, zones: string])[] = [
  [/^(BST|GMT|GB|UK)$/i, 'Europe/London'],
  [/^WES?T$/i, 'Europe/Lisbon'],
  [/^(CES?T|MES?Z|Etc\/GMT\+1)$/i, 'Europe/Berlin'],
  [/^(EES?T|Etc\/GMT\+2)$/i, 'Europe/Athens'],
  [/^IST$/i, 'Asia/Kolkata, Europe/Dublin or Asia/Jerusalem'],
  [/^(JST|Etc\/GMT\+9)$/i, 'Asia/Tokyo'],
  [/^(AE[SD]?T|Etc\/GMT\+10)$/i, 'Australia/Sydney'],
  [/^(E[SD]?T|Etc\/GMT-5)$/i, 'America/New_York'],
  [/^C[SD]?T$/i, 'America/Chicago or Asia/Shanghai'],
  [/^Etc\/GMT-6$/i, 'America/Chicago'],
  [/^Etc\/GMT\+8$/i, 'Asia/Shanghai'],
  [/^(M[SD]?T|Etc\/GMT-7)$/i, 'America/Denver or America/Phoenix'],
  [/^(P[SD]?T|Etc\/GMT-8)$/i, 'America/Los_Angeles'],
];

/** No other name exists for deadlines that hold "anywhere on Earth". */
const ANYWHERE_ON_EARTH = 'ETC/GMT+12';

export function isClearZoneName(name: string): boolean {
  if (['UTC', ANYWHERE_ON_EARTH].includes(name.toUpperCase())) return true;
  return name.includes('/') && findOppositeOffset(name) === undefined;
}

/** Returns 'UTC+5' for 'Etc/GMT-5', and undefined for a name without such a misleading sign. */
export function findOppositeOffset(name: string): string | undefined {
  const [, sign, hours] = /^Etc\/GMT([+-])([1-9]\d?)$/i.exec(name) ?? [];
  if (sign === undefined) return undefined;
  return `UTC${sign === '+' ? '-' : '+'}${hours}`;
}

/** Returns the zones that people usually mean by a name, or else an example. */
export function suggestZone(name: string): string {
  const city = `/${name.replaceAll(' ', '_').toLowerCase()}`;
  return USUAL_MEANINGS.find(([names]) => names.test(name))?.[1] ??
    Intl.supportedValuesOf('timeZone').find(zone => zone.toLowerCase().endsWith(city)) ??
    'Europe/Berlin';
}
