/**
 * Tells the names of time zones that mean one place from those that may mislead.
 *
 * Node.js takes `BST` for Bangladesh, and `EST` for a zone without summer time.
 * Read next: commands/course/course-new.ts, which refuses such names; commands/items/zone-items.ts.
 */
const USUAL_MEANINGS: readonly (readonly [names: RegExp, zones: string])[] = [
  [/^(BST|GMT|GB|UK)$/i, 'Europe/London'],
  [/^WES?T$/i, 'Europe/Lisbon'],
  [/^(CES?T|MES?Z)$/i, 'Europe/Berlin'],
  [/^EES?T$/i, 'Europe/Athens'],
  [/^IST$/i, 'Asia/Kolkata, Europe/Dublin or Asia/Jerusalem'],
  [/^JST$/i, 'Asia/Tokyo'],
  [/^AE[SD]?T$/i, 'Australia/Sydney'],
  [/^E[SD]?T$/i, 'America/New_York'],
  [/^C[SD]?T$/i, 'America/Chicago or Asia/Shanghai'],
  [/^M[SD]?T$/i, 'America/Denver or America/Phoenix'],
  [/^P[SD]?T$/i, 'America/Los_Angeles'],
];

export function isClearZoneName(name: string): boolean {
  return name.includes('/') || name.toUpperCase() === 'UTC';
}

/** Returns the zones that people usually mean by a name, or else an example. */
export function suggestZone(name: string): string {
  const city = `/${name.replaceAll(' ', '_').toLowerCase()}`;
  return USUAL_MEANINGS.find(([names]) => names.test(name))?.[1] ??
    Intl.supportedValuesOf('timeZone').find(zone => zone.toLowerCase().endsWith(city)) ??
    'Europe/Berlin';
}
