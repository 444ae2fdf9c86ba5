/**
 * Finds what one file of the kit runs and reads, from its imports and from the paths in its text.
 *
 * Read next: affected-specs.ts, which follows these links; source-clues.ts.
 */
import path from 'node:path';
import {allParts, findOwner, neededParts} from '../../parts/all-parts';
import type {KitPath} from '../../parts/declaration';
import {
  ENDINGS, listCandidateFiles, namesImportedByText, resolveImport,
} from '../../parts/imports';
import {isKitFile, isScript, liesIn, listSubfolders, readKitFile} from '../../parts/kit-files';
import {allLabs, folderOf, warmUp} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {BROWSER_CODE, COPIERS, TOPICS, isLabPage, placesOf} from './declared-links';
import type {KitTree} from './kit-tree';
import * as clues from './source-clues';

/** The files that load only if one of these commands is typed. A topic counts as one. */
export interface Action {
  readonly files: readonly KitPath[];
  readonly commands: readonly string[];
}

interface Links {
  /** It loads, starts, bundles or reads these files. */
  readonly uses: readonly KitPath[];
  /** It may read any file in these folders, but runs none. */
  readonly scans: readonly KitPath[];
  /** It names these folders, but seems only to copy them. Only quick specs run for these. */
  readonly mentions: readonly KitPath[];
  readonly actions: readonly Action[];
  /** It may type these commands. */
  readonly typedWords: readonly string[];
}

type NamedFiles = Pick<Links, 'uses' | 'scans'>;

/** These load files that they find by their places. */
export const COMMAND_LOADER = 'harness/cli/commands.ts';
export const LAB_LOADER = 'harness/scenario/labs.ts';
const FIGURE_LOADER = 'harness/tools/figures/all-figures.ts';

/** Helpers take paths from these folders. */
const USUAL_BASES = ['harness', 'harness/guests', 'docs', 'docs/examples'];

const MAY_HAVE_COMMANDS = /\.(md|ya?ml)$|commands.*\.json$/;
export const PROGRAMS = ['harness/cli/flotilla.js', '.mocharc.js', 'harness/cli/mocha-setup.ts'];

const NO_LINKS: Links = {uses: [], scans: [], mentions: [], actions: [], typedWords: []};

export function isDeclaration(file: KitPath): boolean {
  return /^harness\/.*\/part\.ts$|^labs\/[^/]+\/lab\.ts$/.test(file);
}

export class FileLinks {
  readonly commands: ReadonlySet<string>;
  private readonly fixtures: ReadonlySet<KitPath>;
  private readonly labPages: readonly KitPath[];
  private readonly linksByFile = new Map<KitPath, Links>();
  private readonly wordsByFile = new Map<KitPath, readonly string[]>();
  private readonly electives = allLabs().filter(({elective}) => elective !== undefined);

  constructor(private readonly tree: KitTree) {
    const scripts = tree.list('harness').filter(isScript).filter(isKitFile);
    this.commands = new Set(scripts.map(readKitFile).flatMap(clues.findDefinedCommands));
    this.labPages = [...tree.files].filter(isLabPage);
    this.fixtures = new Set(tree.list('tests/kit')
      .filter(file => file.includes('/fixtures/') && MAY_HAVE_COMMANDS.test(file)));
  }

  of(file: KitPath): Links {
    let links = this.linksByFile.get(file);
    if (links === undefined) {
      links = /\.[cm]?[jt]s$|\.css$/.test(file) && isKitFile(file) ? this.find(file) : NO_LINKS;
      this.linksByFile.set(file, links);
    }
    return links;
  }

  private find(file: KitPath): Links {
    const code = clues.withoutComments(readKitFile(file));
    const isInTests = liesIn(file, 'tests/kit');
    // A part's files in tests/kit/ are tables, which many commands load and few run.
    const isTest = isInTests && (isSpec(file) || findOwner(file) === undefined);
    const actions = isInTests ? [] : clues.findActions(code);
    const later = [...actions.map(({specifier}) => specifier), ...clues.findOfferedServices(code)];
    const imported = namesImportedByText(code)
      .filter(({specifier, isTypeOnly}) => !isTypeOnly && !later.includes(specifier))
      .map(({specifier}) => specifier);
    const named = isInTests ? this.namedByTest(file, code) : this.namedByProduct(file, code);
    const scans = isTest || isCopier(file) ? named.scans : [];
    const uses = [
      ...this.resolve(imported, file),
      ...named.uses.filter(used => isTest || !isLabPage(used)),
      ...clues.findUsedServices(code).flatMap(folder => this.serviceOf(folder)),
      ...this.foundByPlace(file),
      ...isTest ? this.mentionedByTest(file, code) : [],
      ...isTest && clues.startsScripts(code) ? PROGRAMS : [],
    ];
    const conditional = isInTests ? [] : uses.flatMap(used => {
      const topic = findTopic(used, {user: file, isNamed: named.uses.includes(used)});
      return topic === undefined ? [] : [{files: [used], commands: [topic]}];
    });
    return {
      uses: uses.filter(used => !conditional.some(({files}) => files.includes(used))),
      scans: scans.filter(folder => isReadWhole(folder, file, code)),
      mentions: scans.filter(folder => folder !== 'tests' || clues.listsFolder(code, folder)),
      actions: [
        ...actions.map(({specifier, commands}) =>
          ({files: this.resolve([specifier], file), commands})),
        ...conditional,
      ],
      typedWords: [
        ...isTest || clues.startsFlotilla(code) ? this.commandsIn(code) : [],
        ...named.uses.filter(isShellScript).flatMap(script => this.commandsInData(script)),
        ...isTest ? [...this.typedFromData(code, named), ...topicsIn(code)] : [],
      ],
    };
  }

  /** A test may run the commands that it finds in a page, a workflow or a fixture. */
  private typedFromData(code: string, {uses, scans}: NamedFiles): readonly string[] {
    const files = [
      ...uses.filter(file => !this.fixtures.has(file)),
      ...scans.filter(place => liesIn(place, 'docs')).flatMap(place => this.tree.list(place)),
      ...[...this.fixtures].filter(file => code.includes(`'${path.posix.basename(file)}'`)),
    ];
    return files.flatMap(file => this.commandsInData(file));
  }

  private commandsIn(text: string): readonly string[] {
    return clues.findCommandWords(text).filter(word => this.commands.has(word));
  }

  private commandsInData(file: KitPath): readonly string[] {
    if (!(MAY_HAVE_COMMANDS.test(file) || isShellScript(file)) || !isKitFile(file)) return [];
    const words = this.wordsByFile.get(file) ?? this.commandsIn(readKitFile(file));
    this.wordsByFile.set(file, words);
    return words;
  }

  private resolve(specifiers: readonly string[], importer: KitPath): readonly KitPath[] {
    return specifiers.flatMap(specifier => {
      if (!specifier.startsWith('.')) return resolveImport(specifier, importer) ?? [];
      const place = path.posix.join(path.posix.dirname(importer), specifier);
      return listCandidateFiles(place).filter(file => this.tree.files.has(file));
    });
  }

  private serviceOf(folder: string): readonly KitPath[] {
    const declaration = `harness/${folder}/part.ts`;
    if (!isKitFile(declaration)) return [];
    return this.resolve(clues.findOfferedServices(readKitFile(declaration)), declaration);
  }

  private foundByPlace(file: KitPath): readonly KitPath[] {
    if (file === COMMAND_LOADER) return [...this.tree.files].filter(isDeclaration);
    if (file === FIGURE_LOADER) return this.tree.list('harness/tools/figures/pages');
    const labs = file === LAB_LOADER
      ? [warmUp, ...allLabs().filter(lab => !this.electives.includes(lab))]
      : this.electives.filter(lab => isSpecOf(lab, file));
    return labs.flatMap(lab => this.filesOf(lab));
  }

  private filesOf(lab: Lab): readonly KitPath[] {
    return placesOf(lab).flatMap(place => this.tree.list(place))
      .filter(file => !isLabPage(file) && !isDeclaration(file));
  }

  /** The kit loads electives and other languages' sources only if they are asked for by name. */
  private mentionedByTest(file: KitPath, code: string): readonly KitPath[] {
    const text = `${file} ${code}`.toLowerCase().replaceAll('_', '-');
    const numbers = clues.findLabNumbers(code);
    // Most helpers that visit all labs only want their names.
    const wantsAll = clues.visitsAllLabs(code) && (isSpec(file) || clues.loadsLabTests(code));
    const labs = this.electives.filter(({name, number}) =>
      wantsAll || numbers.includes(number) || new RegExp(`(['/]|\\d-)${name}\\b`).test(text));
    const sources = allParts()
      .filter(({name, foreignSources}) => foreignSources !== undefined && text.includes(name))
      .flatMap(({layers}) => layers.flat())
      .flatMap(place => this.tree.list(place))
      .filter(one => !isScript(one));
    return [...labs.flatMap(lab => this.filesOf(lab)), ...sources];
  }

  /** Lists the files and folders that a string in the code may mean. */
  private namedPlaces(file: KitPath, code: string): readonly KitPath[] {
    const folder = path.posix.dirname(file);
    const names = clues.findPaths(code);
    const hasOwnFolder = code.includes('__dirname');
    const folders = names.filter(name => name.includes('/') && this.tree.isFolder(name));
    if (clues.joinsPaths(code)) folders.push(...listSubfolders(folder));
    const places = names.flatMap(name => {
      const isPath = /[./]/.test(name);
      const bases = [
        '.',
        ...isPath || hasOwnFolder ? [folder] : [],
        ...isPath && !name.includes('..') ? [...USUAL_BASES, ...folders] : [],
      ];
      const endings = name.includes('/') ? ENDINGS : [''];
      return bases.map(base => path.posix.join(base, name, '.'))
        .flatMap(place => endings.map(ending => place + ending));
    });
    return places.filter(place => this.tree.list(place).length > 0);
  }

  /** A test may read a lab's page in a copy of the kit, as in 'student-kit/HANDOUT.md'. */
  private labPagesIn(code: string): readonly KitPath[] {
    return this.labPages.filter(page => code.includes(`/${page}`));
  }

  private namedByTest(file: KitPath, code: string): NamedFiles {
    const places = [...this.namedPlaces(file, code), ...this.labPagesIn(code)];
    const isScanned = (place: KitPath): boolean => this.tree.isFolder(place) &&
      (!place.startsWith('tests/kit/') || this.tree.list(place).some(isSpec));
    const folder = path.posix.dirname(file);
    const own = clues.searchesOwnFolder(code) ? this.tree.list(folder) : [];
    const specFolders = own.filter(isSpec).map(path.posix.dirname);
    return {
      uses: [
        ...places.filter(place => !isScanned(place)).flatMap(place => this.tree.list(place)),
        ...own.filter(one => !isScript(one) || !specFolders.includes(path.posix.dirname(one)))
          .filter(one => findOwner(one)?.part === findOwner(file)?.part),
      ],
      scans: places.filter(isScanned),
    };
  }

  /** The product also names files in messages and tables, so only those that it may use count. */
  private namedByProduct(file: KitPath, code: string): NamedFiles {
    if (isDeclaration(file) || liesIn(file, 'harness/tools/changed')) return NO_LINKS;
    const part = findOwner(file)?.part;
    const usable = part === undefined ? allParts() : [part, ...neededParts(part)];
    const folder = path.posix.dirname(file);
    const named = this.namedPlaces(file, code)
      .filter(place => place.includes('/') && !liesIn(place, 'tests/kit'))
      .filter(place => !liesIn(place, 'docs') || code.includes(place));
    const innermost = named.filter(place => !named.some(other => other.startsWith(`${place}/`)));
    const uses = [...innermost, ...clues.searchesOwnFolder(code) ? [folder] : []]
      .flatMap(place => this.tree.list(place).filter(one => one === place || !isScript(one)))
      .filter(one => !one.endsWith('/README.md'))
      .filter(one => isScript(one) || usable.includes(findOwner(one)?.part ?? usable[0]!));
    return {uses, scans: []};
  }
}

function findTopic(
  used: KitPath, {user, isNamed}: {readonly user: KitPath; readonly isNamed: boolean},
): string | undefined {
  if (isNamed && liesIn(used, BROWSER_CODE)) return BROWSER_CODE;
  return Object.entries(TOPICS).find(([place, words]) => liesIn(used, place) &&
    words.test(user) && findOwner(used)?.part !== findOwner(user)?.part)?.[0];
}

function topicsIn(code: string): readonly string[] {
  return Object.entries({...TOPICS, [BROWSER_CODE]: /playwright/})
    .filter(([, words]) => words.test(code))
    .map(([place]) => place);
}

function isShellScript(file: KitPath): boolean {
  return /\.sh$|\/[^./]+$/.test(file);
}

function isCopier(file: KitPath): boolean {
  return COPIERS.some(name => file === `tests/kit/${name}`);
}

function isReadWhole(folder: KitPath, reader: KitPath, code: string): boolean {
  const isInner = folder.includes('/') && folder !== 'tests/kit';
  if (isInner) return true;
  // Long specs list tests/ for the labs' tests, which they also run.
  if (isCopier(reader) || folder === 'tests') return false;
  const hasPages = folder === 'labs' || folder === 'docs';
  return clues.listsFolder(code, folder) || hasPages && /\.md\b|\bhandout\b/.test(code);
}

export function isSpec(file: KitPath): boolean {
  return file.endsWith('.spec.ts') && !file.includes('/fixtures/');
}

function isSpecOf(lab: Lab, file: KitPath): boolean {
  return isSpec(file) && file.includes(`/${folderOf(lab)}/`);
}
