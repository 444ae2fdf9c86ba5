/**
 * Makes the pages and scripts of a site from a students' copy.
 *
 * Promises: the scripts hold only files of the copy, of this folder, of the player and of packages.
 * Read next: site-data.ts; site-pages.ts.
 */
import {build} from 'esbuild';
import path from 'node:path';
import {isForInstructors} from '../../handout/copied-code';
import type {CopyFiles} from '../../handout/copy-files';
import {NotProved} from '../../handout/proof';
import {writeFiles} from '../../handout/write-copy';
import {root} from '../../host/register.js';
import {toKitPath} from '../../parts/kit-files';
import {recordDemonstrations} from '../../tutor/play/model/demonstrations';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {listChapters} from './chapters/chapter-list';
import {chapterFiles} from './chapters/chapter-page';
import {bundleCompiler} from './engine/bundle-typescript';
import {bundlePlan, bundleWorker, isOfPages} from './engine/bundle-worker';
import type {WorkerScripts} from './engine/messages';
import {withoutRuleTitles} from './engine/untitled-rules';
import {MODEL_WORKER} from './engine/worker-plans';
import {kitPage} from './kit-page';
import {renderPages} from './lab-pages';
import {lectureFiles, recordSiteLectures} from './lectures/lecture-files';
import {licenceText} from './licences';
import {packScript} from './packed-script';
import {PAGE_FOLDER} from './page-frame';
import {stampScript} from './release-stamp';
import {collectPassages} from './search/site-passages';
import type {SiteCopy} from './site-copy';
import {PIECES_GLOBAL} from './site-data';
import type {OpeningPage, Pieces, StartData} from './site-data';
import {digestText} from './site-folder';
import type {SiteFiles} from './site-folder';
import {frontPage, indexPage, labsPage} from './site-pages';
import {describeCopy, listElectives, selectTexts} from './start-data';
import {collectTypeFiles} from './type-files';

/** Pages and reports send students to these files. */
const READABLE =
  /^(harness\/raft(\/given)?|tests\/(?!.*variants).*|unlocked.*|revised.*)\/[^/]+\.ts$/;
const BANNER = '/* For the licences, see ../licences.txt */\n';
/** The first verdict needs these scripts, and they fit into its 2 MB only if they are packed. */
const ALWAYS_PACKED = ['scripts/player.js', 'scripts/start.js'];
const PLAIN_CHARACTERS_MAX = 300_000;

/** @throws WrongUse, NotProved */
export async function buildSite(
  copy: SiteCopy, openOn: OpeningPage = 'play',
): Promise<{files: SiteFiles; start: StartData}> {
  const description = await describeCopy(copy);
  const electives = listElectives(copy);
  const pages = renderPages(copy.files, description.units, electives.map(unit => unit.address));
  const start = {...description, firstPage: pages[description.units[0]!.page]!};
  const [worker, page, player, search, typeWorker] = await Promise.all([
    bundleCopy(copy.files),
    bundlePageScript('main.ts'),
    bundlePageScript('player/main.ts'),
    bundlePageScript('search/main.ts'),
    bundlePageScript('type-worker.ts'),
  ]);
  const types = collectTypeFiles(copy.files);
  const inputs = [worker, page, player, search, typeWorker, types].flatMap(bundle => bundle.inputs);
  refuseInstructorsCode(inputs);
  const {inputs: _inputs, ...workerScripts} = worker;
  const recordings = await recordSiteLectures();
  const pieces: Pieces = {
    start,
    library: {pages, sources: selectTexts(copy.files, file => READABLE.test(file))},
    recordings,
    passages: collectPassages(copy.files, {units: start.units, labPages: pages, recordings}),
    demonstrations: await recordDemonstrations(),
    compiler: bundleCompiler(),
    ...workerScripts,
    types: {script: typeWorker.script, files: types.files},
  };
  const files = writeScripts(pieces, {page, player, search});
  const site = {title: copy.title, version: digestText([...files.values()].join())};
  for (const [file, script] of files) files.set(file, stampScript(script, site.version));
  const book = listChapters(copy.files);
  files.set('index.html', indexPage(site, book, openOn));
  files.set('play.html', frontPage(site, book));
  files.set('labs.html', labsPage(site));
  files.set('kit.html', kitPage(site));
  const linkedUnits = [...start.units, ...electives];
  const lectures = lectureFiles(site, pieces.recordings, {units: linkedUnits, chapters: book});
  const chapters = chapterFiles(site, copy.files, start.units);
  for (const [file, text] of [...lectures, ...chapters]) files.set(file, text);
  files.set('licences.txt', licenceText(inputs));
  return {files, start};
}

/** @param bundled absolute paths. @throws NotProved */
export function refuseInstructorsCode(bundled: readonly string[]): void {
  const leaked = bundled.map(toKitPath)
    .find(file => !isOfPages(file) && isForInstructors(file));
  if (leaked !== undefined) throw new NotProved(`its scripts would contain ${leaked}`);
}

function writeScripts(
  pieces: Pieces, bundlesByName: Readonly<Record<string, {readonly script: string}>>,
): Map<string, string> {
  const files = new Map(Object.entries(bundlesByName)
    .map(([name, {script}]) => [`scripts/${name}.js`, BANNER + script]));
  // Pages load this empty script only to learn the host's release.
  files.set('scripts/release.js', '');
  for (const [name, piece] of Object.entries(pieces)) {
    files.set(`scripts/${name}.js`,
      `${BANNER}(self.${PIECES_GLOBAL} ??= {}).${name} = ${JSON.stringify(piece)};\n`);
  }
  packLargeScripts(files);
  return files;
}

function packLargeScripts(scriptsByFile: Map<string, string>): void {
  for (const [file, script] of scriptsByFile) {
    if (script.length <= PLAIN_CHARACTERS_MAX && !ALWAYS_PACKED.includes(file)) continue;
    scriptsByFile.set(file, BANNER + packScript(script, file));
  }
}

async function bundleCopy(files: CopyFiles): Promise<WorkerScripts & Pick<Pieces, 'live'>> {
  const folder = makeTemporaryFolder('flotilla-site-');
  try {
    writeFiles(withoutRuleTitles(files), folder);
    const labs = await bundleWorker(folder);
    const model = await bundlePlan(folder, MODEL_WORKER);
    return {...labs, live: model.script, inputs: [...labs.inputs, ...model.inputs]};
  } finally {
    removeFolder(folder);
  }
}

async function bundlePageScript(file: string): Promise<{script: string; inputs: string[]}> {
  const {outputFiles, metafile} = await build({
    absWorkingDir: root, entryPoints: [`${PAGE_FOLDER}/${file}`], bundle: true, minify: true,
    target: 'es2022', write: false, metafile: true, logLevel: 'silent',
    loader: {'.css': 'text'},
  });
  const inputs = Object.keys(metafile.inputs).map(input => path.resolve(root, input));
  return {script: outputFiles[0]!.text, inputs};
}
