/**
 * Writes the files that staff give to the kit on a route: settings, downloads and rosters.
 *
 * Read next: trial-routes.ts.
 */
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {gzip, tarOfFiles} from '../../grade/intake/archives';
import {hasDueDate} from './drawn-routes';
import type {Step} from './drawn-routes';
import {dateAt, lateSettings} from './drawn-semester';
import {DAY} from '../laws/late-model';
import {EXAM_POINTS, ROUTE_LABS, STUDENTS} from '../laws/route-model';
import type {Attempt, Download, Settings} from '../laws/route-model';
import type {TrialCourse} from './trial-course';

type Version = Pick<Step, 'download' | 'flaw'>;

const SECOND_MS = 1000;

export function makePolicy(settings: Settings): object {
  const {extension} = settings;
  const labs = settings.labs.map(({worth, dueDay}, n) => {
    const due = dueDay === undefined ? undefined : dateAt(dueDay * DAY).toISOString();
    return [ROUTE_LABS[n]!, {points: worth, due}] as const;
  });
  const students = extension === undefined || !hasDueDate(settings, extension.lab) ? {}
    : {[extension.student]: {labs: {[extension.lab]: {extraDays: extension.days}}}};
  return {
    timeZone: 'UTC',
    labs: Object.fromEntries(labs),
    late: lateSettings(settings.rules),
    safety: {labAtMost: settings.cap},
    quiz: {points: EXAM_POINTS},
    students,
  };
}

export async function writeDownload(trial: TrialCourse, version: Version): Promise<string> {
  const {download, flaw} = version;
  removeFolder(trial.at(download.name));
  for (const {name, attempts} of download.entries) {
    for (const attempt of listPresent(attempts, flaw)) {
      for (const [file, content] of await makeFiles(download, name, attempt)) {
        trial.write(`${download.name}/${file}`, content);
      }
    }
  }
  return trial.at(download.name);
}

function listPresent(attempts: readonly Attempt[], flaw: Step['flaw']): readonly Attempt[] {
  return flaw === 'early download' && attempts.length > 1 ? attempts.slice(0, -1) : attempts;
}

async function makeFiles(
  download: Download, name: string, {at, passed, state}: Attempt,
): Promise<readonly (readonly [string, string | Buffer])[]> {
  const text = `// ${passed} ${state}, by ${name} in ${download.name}\n`;
  const time = dateAt(at).toISOString().slice(0, 19).replaceAll(':', '-');
  const sources = (prefix: string) =>
    ['log.ts', 'framing.ts'].map(file => [prefix + file, text] as const);
  if (download.platform === 'folders') return sources(`${name}/`);
  if (download.platform === 'blackboard') {
    return sources(`Raft_${name}_attempt_${time.replace('T', '-')}_`);
  }
  const archive = gzip(await tarOfFiles(Object.fromEntries(sources('skeleton/'))));
  return [[`${name}_pushed_${time}Z.tgz`, state === 'unreadable' ? 'no archive' : archive]];
}

/** @param earlier are the steps before this one. */
export function writeRoster(
  trial: TrialCourse, {download, flaw}: Version, earlier: readonly Version[],
): string {
  const shiftMs = restoresTimes(download, earlier) ? SECOND_MS : 0;
  const hasTimes = download.platform === 'folders' || download.hasTimedRoster === true;
  const lines = download.entries.flatMap(({name, members, attempts}) => {
    const at = listPresent(attempts, flaw).at(-1)!.at + (flaw === 'wrong times' ? -2 * DAY : 0);
    const time = hasTimes ? new Date(dateAt(at).getTime() + shiftMs).toISOString() : '';
    const ids = flaw === 'wrong members' ? members.map(nextStudent) : members;
    return ids.map(id => ({name, id, time}));
  });
  const idle = STUDENTS.filter(id => lines.every(line => line.id !== id && line.name !== id));
  return trial.write('roster.csv', [
    'file,id,submitted_at',
    ...lines.map(({name, id, time}) => `${name},${id},${time}`),
    ...idle.map(id => `,${id},`),
  ].join('\n'));
}

/** A roster cannot repeat a time that was changed since, so staff then move it by a second. */
function restoresTimes(download: Download, earlier: readonly Version[]): boolean {
  const [first, ...later] = earlier.filter(step => step.download === download);
  return first?.flaw !== 'wrong times' && later.at(-1)?.flaw === 'wrong times';
}

function nextStudent(id: string): string {
  return STUDENTS[(STUDENTS.indexOf(id) + 1) % STUDENTS.length]!;
}
