/**
 * The bundled class of sample submissions, built from the reference and the skeleton.
 *
 * Promises: whoever asks for its folder finds real folders and a zip there, made of today's files.
 */
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../host/folders.js';
import {root} from '../../host/register.js';
import {allLabs, needsOf} from '../../scenario/labs';
import {listFilesDeep, readFolderDeep} from '../../system/folder-entries';
import {isFolder, rename} from '../../system/held-files.js';
import {setAside} from '../../system/others-files';
import {removeFolder} from '../../system/remove-folder.js';
import {writeFilesInto} from '../../system/write-files';

/** What its student did to a file: `find` stands in it once, and becomes `replace`. */
interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

/** A sample: which files it holds, and what its student did to them. */
export interface Sample {
  readonly name: string;
  readonly from: 'reference' | 'skeleton';
  /** Files that stay the skeleton's. */
  readonly unwritten?: readonly string[];
  /** Files that are the reference's. */
  readonly solved?: readonly string[];
  /** One sentence for a reader who does not know Raft yet, and has seen no other sample. */
  readonly mistake?: string;
  readonly edits?: readonly Edit[];
  readonly zip?: true;
}

/** The files that are still to be written by whoever has got no further than a lab. */
function beyondLab(last: number): readonly string[] {
  return allLabs().filter(({number}) => needsOf(number).labs.includes(last))
    .flatMap(({files}) => files.map(({file}) => file));
}

/** The labs that somebody in the class has begun, as `--lab` names them. */
export const SAMPLE_LABS: readonly string[] = ['1', '2', '3', '4', '5', '6', '7'];

const LAST_LAB_DUE = 4;
const FINISHED_SAMPLE = 'ines-all-labs';

/**
 * This sample is graded first, so that a planted mistake shows early. It shares no lab with the
 * finished sample, so neither waits for the other's verdicts.
 */
export const FIRST_SAMPLE = 'eli-throws';

/** Only one sample has begun the later labs. Running them for all would cost time for nothing. */
export function isSampleGradedOn(name: string, lab: number): boolean {
  return lab <= LAST_LAB_DUE || name === FINISHED_SAMPLE;
}

/**
 * A class in the middle of its term: most have reached lab 3 or 4, and one has finished.
 * Hugo, Jon and Kim make one mistake in different code, so the class page has a group to show.
 * Their labs 1 to 3 are Ada's, so the grader reuses those verdicts.
 */
const SAMPLES: readonly Sample[] = [
  {name: 'ada-complete', from: 'reference', unwritten: beyondLab(4)},
  {name: 'ben-untouched', from: 'skeleton'},
  {
    name: 'cleo-drops-zeros', from: 'reference', unwritten: beyondLab(3),
    mistake: 'Followers drop commands such as 0 or an empty text.',
    edits: [{
      file: 'replication.ts',
      find: 'state.log.appendEntries(prevLogIndex, prevLogTerm, entries)',
      replace: 'state.log.appendEntries(\n    prevLogIndex, prevLogTerm, ' +
        'entries.filter(entry => entry.command),\n  )',
    }],
  },
  {
    name: 'dara-endless-loop', from: 'reference', unwritten: beyondLab(2),
    mistake: 'A loop never ends when a message is too long.',
    edits: [{
      file: 'framing.ts', find: '    const used = Math.min(this.bytesToSkip, chunk.length);\n',
      replace: '    while (this.bytesToSkip > chunk.length) continue;\n' +
        '    const used = Math.min(this.bytesToSkip, chunk.length);\n',
    }],
  },
  {
    name: FIRST_SAMPLE, from: 'reference', unwritten: [...beyondLab(3), 'tests/log.test.ts'],
    mistake: 'The log throws an error where it should answer no.',
    edits: [{
      file: 'log.ts',
      find: '    if (prevLogIndex >= this.lastIncludedIndex && ',
      replace: '    if (prevLogIndex > this.lastIndex) {\n' +
        '      throw new Error(`no entry at ${prevLogIndex}`);\n    }\n' +
        '    if (prevLogIndex >= this.lastIncludedIndex && ',
    }],
  },
  {
    name: 'finn-does-not-compile', from: 'reference', unwritten: beyondLab(3),
    mistake: 'One bracket too many, so a file does not compile.',
    edits: [{
      file: 'terms.ts', find: 'export function becomeFollower(',
      replace: 'export function becomeFollower((',
    }],
  },
  {name: 'gita-log-only', from: 'skeleton', solved: ['log.ts'], zip: true},
  {
    name: 'hugo-commits-by-counting', from: 'reference', unwritten: beyondLab(4),
    mistake: 'A leader commits old entries too early (Figure 8).',
    edits: [{
      file: 'commit.ts',
      find: 'index > state.commitIndex && state.log.termAt(index) === state.currentTerm',
      replace: 'index > state.commitIndex',
    }],
  },
  {name: FINISHED_SAMPLE, from: 'reference'},
  {
    name: 'jon-checks-last-entry', from: 'reference', unwritten: beyondLab(4),
    mistake: 'A leader checks the wrong entry\'s term (Figure 8).',
    edits: [{
      file: 'commit.ts',
      find: 'state.log.termAt(index)',
      replace: 'state.log.termAt(state.log.lastIndex)',
    }],
  },
  {
    name: 'kim-commits-one-by-one', from: 'reference', unwritten: beyondLab(4),
    mistake: 'A loop commits old entries too early (Figure 8).',
    edits: [{
      file: 'commit.ts',
      find: 'if (index > state.commitIndex && state.log.termAt(index) === state.currentTerm) {\n' +
        '    state.commitIndex = index;',
      replace: 'while (state.commitIndex < index) {\n' +
        '    const term = state.log.termAt(state.commitIndex + 1);\n' +
        '    if (term === undefined || term > state.currentTerm) break;\n' +
        '    state.commitIndex++;',
    }],
  },
];

/** Describes the mistake that was planted in a sample, if it has one. */
export function plantedMistake(name: string): readonly string[] {
  return SAMPLES.flatMap(sample => (sample.name === name ? sample.mistake ?? [] : []));
}

/** A date that is the same in every build. */
const ZIP_DATE = '2026-01-01T00:00:00Z';

/** The folder that holds them. It is written when there is none yet, or one of other files. */
export function samplesFolder(place = buildFolder): string {
  const folder = path.join(place, 'samples');
  const samples = makeSamples();
  if (holds(folder, samples)) return folder;
  fs.mkdirSync(place, {recursive: true});
  const made = fs.mkdtempSync(`${folder}-`);
  writeFilesInto(made, samples);
  try {
    // Another process may have written the same meanwhile, and read it already.
    const isChanged = fs.existsSync(folder) && !holds(folder, samples);
    if (isChanged) process.stdout.write(`${setAside(folder)}\n`);
    rename(made, folder);
  } catch {
    const isThere = holds(folder, samples);
    // Another program may hold a file of the former samples.
    if (!isThere) process.once('exit', () => removeFolder(made));
    else removeFolder(made);
    return isThere ? folder : made;
  }
  return folder;
}

/** Says whether this is the folder of the samples, without building them. */
export function isSamplesFolder(folder: string): boolean {
  return folder === path.join(buildFolder, 'samples');
}

function holds(folder: string, samples: ReadonlyMap<string, Buffer>): boolean {
  if (!isFolder(folder)) return false;
  const files = readFolderDeep(folder)
    .filter(entry => entry.isFile());
  return files.length === samples.size && [...samples].every(([name, content]) => {
    const file = path.join(folder, name);
    return fs.existsSync(file) && !isFolder(file) && fs.readFileSync(file).equals(content);
  });
}

/** By path within the folder. */
export function makeSamples(samples = SAMPLES): ReadonlyMap<string, Buffer> {
  // Every run of the grader loads this file, and few need the samples.
  const {zipSync} = require('fflate') as typeof import('fflate');
  const made = new Map<string, Buffer>();
  for (const sample of samples) {
    const files = filesOf(sample);
    if (sample.zip === undefined) {
      for (const [file, text] of files) made.set(`${sample.name}/${file}`, Buffer.from(text));
      continue;
    }
    const entries = [...files].map(([file, text]) => [`skeleton/${file}`, Buffer.from(text)]);
    const zipped = zipSync(Object.fromEntries(entries) as Record<string, Uint8Array>, {
      mtime: new Date(ZIP_DATE), level: 9,
    });
    made.set(`${sample.name}.zip`, Buffer.from(zipped));
  }
  return made;
}

function filesOf(sample: Sample): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const file of sourcesIn(path.join(root, sample.from))) {
    files.set(file, read(sample.from, file));
  }
  for (const file of sample.unwritten ?? []) files.set(file, read('skeleton', file));
  for (const file of sample.solved ?? []) files.set(file, read('reference', file));
  for (const {file, find, replace} of sample.edits ?? []) {
    const text = files.get(file) ?? '';
    if (text.split(find).length !== 2) {
      throw new Error(`${sample.name}: its text does not stand once in ${file}: ${find}`);
    }
    files.set(file, text.replace(find, () => replace));
  }
  return files;
}

function sourcesIn(folder: string): readonly string[] {
  return listFilesDeep(folder)
    .map(file => file.split(path.sep).join('/'))
    .filter(file => file.endsWith('.ts')).sort();
}

function read(folder: string, file: string): string {
  return fs.readFileSync(path.join(root, folder, file), 'utf8');
}
