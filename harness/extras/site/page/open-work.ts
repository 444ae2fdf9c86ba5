/**
 * Opens a backup or a hand-in, as a zip or as the folder that Safari has unpacked it to.
 *
 * Promises: nothing changes while she is asked. Of two different texts, one becomes a version.
 * If she keeps the browser's work, its files and its way stay as they are.
 * Read next: versions/zip-plan.ts; ../engine/backup-search.ts and
 * ../../../runner/submission/take-zip.ts, which the worker calls.
 */
import {
  button, makeTag, paragraph, reportFailure, showDialog,
} from '../../../tutor/player/page/elements';
import type {Child} from '../../../tutor/player/page/elements';
import type {WayName} from '../../../feedback/progress/ways';
import {counted} from '../../../world/text-layout';
import {BYTES_MAX} from '../engine/backup-format';
import {describeMissingModule} from '../engine/messages';
import type {Additions, Answer, WorkerRequest, ZipDate} from '../engine/messages';
import {loadEngine} from './engine-pieces';
import {loadedPiece} from './pieces';
import type {SavedWork} from './saved-work';
import {SealedWorker} from './sealed-worker';
import {findUnit} from './steps/screens';
import {parseBackup} from './versions/backup-zip';
import type {Backup, Progress} from './versions/backup-zip';
import {drawDifference} from './versions/difference-view';
import {zipFolder} from './versions/folder-zip';
import {addProgress} from './versions/stored-progress';
import {formatTime} from './versions/versions-dialog';
import {planZip} from './versions/zip-plan';
import type {ZipPlan} from './versions/zip-plan';
import {NAMES_BY_WAY} from './way-choice';

type Unpacked = Extract<Answer, {kind: 'unpacked' | 'backup'}>;

interface Source {
  readonly kind: 'zip' | 'folder';
  readonly name: string;
  readZip(): Promise<Uint8Array>;
}

interface Opened {
  readonly kind: Source['kind'];
  readonly contents: Backup | Extract<Unpacked, {kind: 'unpacked'}>;
  readonly date: ZipDate | undefined;
  readonly work: SavedWork;
}

interface Choice {
  /** She wants the zip's text in these files, in which the browser has other work. */
  readonly agreed?: readonly string[];
  /** The default is to take the files in which the browser has no work. */
  readonly keepsFiles?: boolean;
  readonly keepsWay?: boolean;
}

const KEEP_ALL: Choice = {keepsFiles: true, keepsWay: true};
/** The clocks of two time zones differ by at most 26 hours. */
const ZONE_GAP_MS_MAX = 26 * 3_600_000;

export function drawOpenButtons(work: SavedWork): HTMLElement {
  const zipInput = makeTag('input', {type: 'file', accept: '.zip', hidden: true});
  zipInput.onchange = () => {
    const zip = zipInput.files?.[0];
    if (zip === undefined) return;
    reportFailure(openWork({kind: 'zip', name: zip.name, readZip: () => readFile(zip)}, work));
  };
  const folderInput = makeTag('input', {type: 'file', webkitdirectory: true, hidden: true});
  folderInput.onchange = () => {
    const files = Array.from(folderInput.files ?? []);
    const name = files[0]?.webkitRelativePath.split('/')[0] ?? 'The folder';
    reportFailure(openWork({kind: 'folder', name, readZip: () => zipFolder(files)}, work));
  };
  return makeTag('span', {className: 'row'},
    button('Open a zip', () => zipInput.click()), zipInput,
    button('Open a folder', () => folderInput.click()), folderInput);
}

async function readFile(zip: File): Promise<Uint8Array> {
  if (zip.size > BYTES_MAX) throw new Error('this zip is too large');
  return new Uint8Array(await zip.arrayBuffer());
}

async function openWork(source: Source, work: SavedWork): Promise<void> {
  showDialog('Opening…', paragraph(`Reading ${source.name}. This may take a while.`),
    makeTag('progress', {ariaLabel: 'Opening'}));
  let opened: Opened;
  try {
    const answer = await unpackZip(await source.readZip());
    const contents = answer.kind === 'backup' ? parseBackup(answer.texts) : answer;
    opened = {kind: source.kind, contents, date: answer.date, work};
  } catch (error) {
    showDialog('Nothing was changed', paragraph(`${source.name}: ${(error as Error).message}.`));
    return;
  }
  const plan = makePlan(opened);
  if (plan.conflicting.length > 0) askWhichWork(opened, plan);
  else await takeWork(opened, {});
}

function makePlan({contents, work}: Opened): ZipPlan {
  work.storage.catchUp();
  return planZip(contents, work);
}

function askWhichWork(opened: Opened, {conflicting, arriving}: ZipPlan): void {
  const {kind, contents: {files}, work: {texts}} = opened;
  const addOthers = button('Add only the other files', () => takeWork(opened, {keepsWay: true}));
  showDialog(`This ${kind} has different work`,
    paragraph(`This browser and the ${kind} both have work in `, listNames(conflicting),
      '. Nothing has changed yet. The text that you do not choose is kept under Saved.'),
    ...arriving.length === 0 ? []
      : [paragraph(`Only the ${kind} has work in `, listNames(arriving), '.')],
    ...compareDates(opened, conflicting), ...warnOfNewWay(opened),
    makeTag('div', {className: 'row'},
      button('Keep this browser\'s', () => takeWork(opened, KEEP_ALL), 'primary'),
      button(`Take the ${kind}'s`, () => takeWork(opened, {agreed: conflicting})),
      ...arriving.length === 0 ? [] : [addOthers]),
    makeTag('p', {className: 'work-note'}, `Taking the ${kind}'s work makes these changes:`),
    ...[...conflicting, ...arriving]
      .map(name => drawDifference(name, texts[name] ?? '', files[name]!)));
}

/** A later zip may still have older work, so it is never called the newer one. */
function compareDates({kind, date, work}: Opened, names: readonly string[]): readonly Child[] {
  const editedMs = Math.max(...names.map(name => work.modifiedMs(name)));
  const edited = `This browser's work there was last changed on ${formatTime(editedMs)}.`;
  if (date === undefined) return [paragraph(edited)];
  const zone = date.isExact ? '' : ' in an unknown time zone';
  const latestMs = date.atMs + (date.isExact ? 0 : ZONE_GAP_MS_MAX);
  const older = latestMs < editedMs ? ', so it is the older one' : '';
  return [paragraph(`${edited} The ${kind} is from ${formatTime(date.atMs)}${zone}${older}.`)];
}

function warnOfNewWay({kind, contents, work}: Opened): readonly Child[] {
  const way = 'versions' in contents ? findNewWay(contents, work) : undefined;
  if (way === undefined) return [];
  return [paragraph(`If you take the ${kind}'s work, the site changes to ${NAMES_BY_WAY[way]}.`)];
}

async function takeWork(opened: Opened, choice: Choice): Promise<void> {
  const {kind, contents, work} = opened;
  const {agreed = [], keepsFiles = false, keepsWay = false} = choice;
  const {files, remarks = []} = contents;
  // Another tab may have edited more files while she was asked.
  const {arriving, conflicting, spared} = makePlan(opened);
  const replaced = conflicting.filter(name => agreed.includes(name));
  const taken = keepsFiles ? [] : [...arriving, ...replaced].sort();
  const left =
    [...spared, ...conflicting, ...arriving].filter(name => !taken.includes(name)).sort();
  const hasWork = work.way.hasSavedWork;
  const backup = 'versions' in contents ? contents : undefined;
  const aboutWay = backup === undefined || keepsWay ? [] : takeWay(backup, work);
  work.versions.addMissing(backup?.versions ?? []);
  work.predictions.addMissing(backup?.predictions ?? {});
  for (const name of left) work.versions.rescue(`From a ${kind}`, {[name]: files[name]!});
  const texts = Object.fromEntries(taken.map(name => [name, files[name]]));
  work.replaceAll(texts, `Before a ${kind} was opened`);

  const aboutVersions = backup === undefined
    ? `The ${kind} has no versions. Only the whole of flotilla-work has them.`
    : `The ${kind} has ${counted(backup.versions.length, 'version')}.`;
  const aboutPlace = backup?.progress ? await takeProgress(backup.progress, work, {hasWork}) : [];
  const sentences = [aboutVersions, ...aboutWay, ...remarks, ...aboutPlace];
  const aboutReplaced = agreed.length === 0 ? '' : ' Your earlier text is under Saved.';
  const aboutLeft = left.length === 0 ? []
    : [paragraph('Not taken: ', listNames(left), `. The ${kind}'s text is under Saved.`)];
  showDialog(`The ${kind} is open`,
    paragraph('Changed: ', taken.length === 0 ? 'nothing' : listNames(taken), '.', aboutReplaced),
    ...aboutLeft, ...sentences.map(sentence => paragraph(sentence)));
}

function listNames(names: readonly string[]): HTMLElement {
  return makeTag('span', {translate: false}, names.join(', '));
}

/** A browser without work goes to the backup's place. Any other gets a link to it. */
async function takeProgress(
  progress: Progress, {storage}: SavedWork, {hasWork}: {readonly hasWork: boolean},
): Promise<readonly Child[]> {
  addProgress(storage, progress, {hasWork});
  const unit = findUnit(loadedPiece('start').units, progress.lab);
  if (unit === undefined) return [];
  const link = makeTag('a', {href: `#${unit.address}/${progress.screensByLab[unit.id]}`},
    `Go to this backup's place in ${unit.name}`);
  if (link.hash === location.hash) return [];
  if (hasWork) return [link];
  location.hash = link.hash;
  // A new address closes any dialog.
  await new Promise(resolve => addEventListener('hashchange', resolve, {once: true}));
  return [`You are back in ${unit.name}, where you left off.`];
}

/** A backup without a way was made in the full order. It decides only in a browser without work. */
function findNewWay(backup: Backup, {way: choice}: SavedWork): WayName | undefined {
  const way = backup.way ?? (choice.hasSavedWork ? choice.current : 'full');
  return choice.isOffered && way !== choice.current ? way : undefined;
}

function takeWay(backup: Backup, work: SavedWork): readonly string[] {
  const way = findNewWay(backup, work);
  if (way === undefined) return [];
  work.way.choose(way);
  return [`The site now follows ${NAMES_BY_WAY[way]}, as in this backup.`];
}

/** A backup or an unchanged hand-in needs no transpiler. In other zips, imports are parsed. */
async function unpackZip(zip: Uint8Array): Promise<Unpacked> {
  try {
    return await unpackInWorker(zip, ['labs']);
  } catch (error) {
    if ((error as Error).message !== describeMissingModule('typescript')) throw error;
    return unpackInWorker(zip, ['transpiler', 'labs']);
  }
}

/** No code of the student has run in this worker. */
async function unpackInWorker(
  zip: Uint8Array, scripts: readonly (keyof Additions)[],
): Promise<Unpacked> {
  const {engine, additions} = await loadEngine(scripts);
  let worker: SealedWorker<WorkerRequest, Answer> | undefined;
  try {
    return await new Promise((resolve, reject) => {
      worker = new SealedWorker([engine], {
        onAnswer(answer) {
          if (answer.kind === 'unpacked' || answer.kind === 'backup') resolve(answer);
          if (answer.kind === 'refused') reject(new Error(answer.reason));
        },
        onError: message => reject(new Error(message)),
      });
      worker.post({kind: 'unpack', zip, id: 1, files: {}, ...additions});
    });
  } finally {
    worker?.end();
  }
}
