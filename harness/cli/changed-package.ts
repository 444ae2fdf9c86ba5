/**
 * Compares a student's package.json with the released one, in the fields that the tests depend on.
 *
 * Promises: added packages, scripts and tools' settings are no change, and neither is the layout.
 * Read next: changed-given-files.ts.
 */
import {isDeepStrictEqual} from 'node:util';

type Versions = Readonly<Record<string, string>>;

export interface PackageFields {
  readonly [field: string]: unknown;
  readonly flotilla?: {readonly [setting: string]: unknown; readonly handout?: object};
  readonly scripts?: Versions;
  readonly dependencies?: Versions;
  readonly devDependencies?: Versions;
}

/** Node.js, mocha, nyc or the kit reads these as a whole, so an addition counts too. */
const WHOLE_FIELDS = ['name', 'type', 'bin', 'exports', 'imports', 'mocha', 'nyc'];

/** Returns names such as 'imports' and 'scripts.test'. */
export function listChangedFields(released: PackageFields, own: PackageFields): readonly string[] {
  const ownVersions = {...own.devDependencies, ...own.dependencies};
  const packages = Object.entries(released.dependencies ?? {})
    .filter(([name, version]) => withoutRange(ownVersions[name]) !== withoutRange(version));
  const scripts = Object.entries(released.scripts ?? {})
    .filter(([name, script]) => own.scripts?.[name] !== script);
  return [
    ...WHOLE_FIELDS.filter(field => !isDeepStrictEqual(own[field], released[field])),
    ...isDeepStrictEqual(readKitSettings(own), readKitSettings(released)) ? [] : ['flotilla'],
    ...scripts.map(([name]) => `scripts.${name}`),
    ...packages.map(([name]) => `dependencies.${name}`),
  ];
}

/** npm writes '^6.0.3' when a tool's guide installs a package that is there already. */
function withoutRange(version: string | undefined): string | undefined {
  return version?.replace(/^[\^~]/, '');
}

/** Students may turn the trial edits on and off. */
function readKitSettings({flotilla}: PackageFields): object {
  return {...flotilla, handout: {...flotilla?.handout, guidance: undefined}};
}
