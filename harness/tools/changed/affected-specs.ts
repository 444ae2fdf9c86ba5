/**
 * Decides which spec files a changed file can affect.
 *
 * A spec depends on all that it reaches through the files' links. It reaches the code of a command
 * only if it also types that command. A file whose users cannot be known affects every spec.
 * Read next: file-links.ts; declared-links.ts.
 */
import {findOwner} from '../../parts/all-parts';
import type {KitPath} from '../../parts/declaration';
import {isKitFile, liesIn, readKitFile} from '../../parts/kit-files';
import {isLong} from '../../runner/spec-choice';
import {BROWSER_CODE, READERS, isLabPage} from './declared-links';
import {FileLinks, isDeclaration, isSpec} from './file-links';
import type {Action} from './file-links';
import {KitTree, foldersAbove} from './kit-tree';

export interface Effect {
  readonly specs: readonly KitPath[];
  /** The reason, as the end of a sentence about these specs. */
  readonly why: string;
}

interface Reach {
  readonly used: ReadonlySet<KitPath>;
  readonly scanned: ReadonlySet<KitPath>;
}

/** Every spec runs under the first file, and the labs' specs also under the second. */
export const RUNNERS = ['harness/host/register.js', 'harness/runner/test-run.ts'] as const;

const SETTINGS = /^(package.*\.json|tsconfig(\.reference)?\.json|\.mocharc.*|\.git\w+)$/;
const CORE_SOLUTION = /^(reference|skeleton)\/(tests\/)?[^/]+$/;

export class AffectedSpecs {
  private readonly tree: KitTree;
  private readonly links: FileLinks;
  private readonly reachBySpec = new Map<KitPath, Reach>();

  /** @param changed may include files that are gone. */
  constructor(private readonly specs: readonly KitPath[], changed: readonly KitPath[]) {
    this.tree = new KitTree(changed);
    this.links = new FileLinks(this.tree);
  }

  by(file: KitPath): Effect {
    const reason = whyAllDependOn(file);
    if (reason !== undefined) return {specs: this.specs, why: reason};
    const users = this.usersOf([file]);
    const readers = this.readersOf(file);
    const join = (others: readonly KitPath[]): KitPath[] => [...new Set([...others, ...readers])];
    const areReadersKnown = ['docs', BROWSER_CODE].some(place => liesIn(file, place)) ||
      file.endsWith('.md') || isLabPage(file);
    const isDeletedSpec = isSpec(file) && !isKitFile(file);
    if (users.length > 0 || areReadersKnown || isDeletedSpec) {
      return {specs: join(users), why: 'they run or read it'};
    }
    for (const folder of foldersAbove(file)) {
      const near = this.usersOf(this.tree.list(folder));
      if (near.length === 0) continue;
      return {specs: join(near), why: `no test names it, so all of ${folder}/ counts`};
    }
    return {specs: this.specs, why: 'it is not known who uses it'};
  }

  private usersOf(files: readonly KitPath[]): readonly KitPath[] {
    return this.specs.filter(spec => files.some(file => this.reachOf(spec).used.has(file)));
  }

  private readersOf(file: KitPath): readonly KitPath[] {
    const folders = foldersAbove(file);
    const declared = READERS.filter(({reads}) => reads(file))
      .flatMap(({specs}) => specs.map(place => `tests/kit/${place}`));
    return this.specs.filter(spec => declared.some(place => liesIn(spec, place)) ||
      folders.some(folder => this.reachOf(spec).scanned.has(folder)));
  }

  private reachOf(spec: KitPath): Reach {
    const reach = this.reachBySpec.get(spec) ?? this.followLinks(spec);
    this.reachBySpec.set(spec, reach);
    return reach;
  }

  private followLinks(spec: KitPath): Reach {
    const used = new Set([spec, ...liesIn(spec, 'tests/kit') ? [RUNNERS[0]] : RUNNERS]);
    const scanned = new Set<KitPath>();
    // Tests copy these two commands from the kit's output.
    const typed = new Set(['test', 'replay']);
    const waiting = new Set<Action>();
    // Iterating over a set also visits the items that are added meanwhile.
    for (const file of used) {
      const links = this.links.of(file);
      for (const next of links.uses) used.add(next);
      for (const folder of links.scans) scanned.add(folder);
      for (const folder of links.mentions) if (!isLong(spec)) scanned.add(folder);
      if (links.typedWords.length + links.actions.length === 0) continue;
      for (const word of links.typedWords) typed.add(word);
      for (const action of links.actions) waiting.add(action);
      for (const action of waiting) {
        if (!action.commands.some(word => typed.has(word))) continue;
        waiting.delete(action);
        for (const next of action.files) used.add(next);
      }
    }
    return {used, scanned};
  }
}

function whyAllDependOn(file: KitPath): string | undefined {
  if (SETTINGS.test(file)) return 'it has settings for the whole kit';
  if (isDeclaration(file)) return 'it declares a part or a lab';
  const isEntryPoint = liesIn(file, 'harness') && readKitFile('package.json').includes(file);
  if (isEntryPoint) return 'package.json names it';
  const isInSandbox = findOwner(file)?.part.inSandbox?.some(place => liesIn(file, place));
  return isInSandbox === true || CORE_SOLUTION.test(file) ? 'any box may load it' : undefined;
}
