/**
 * Finds the functions of a step in the student's files, wherever they have moved.
 *
 * Read next: ../../step-mentions.ts; ../editor.ts.
 */
import {typescriptLanguage} from '@codemirror/lang-javascript';
import type {Mention, Texts} from '../../site-data';

const NAME_NODES = ['VariableDefinition', 'PropertyDefinition'];
const DECLARATIONS = ['FunctionDeclaration', 'MethodDeclaration', 'ClassDeclaration'];
const TODO = /\btodo\(/;

export interface Target {
  readonly file: string;
  readonly name: string;
  /** The position of its comment, which is its specification. */
  readonly from: number;
  /** The position of its `todo`, or else of its name. */
  readonly cursor: number;
  readonly isWritten: boolean;
}

export function listTargets(mentions: readonly Mention[], texts: Texts): readonly Target[] {
  return mentions.flatMap(({files, names}) => {
    const defined = files.flatMap(file => listFunctions(file, texts[file] ?? ''));
    return names.flatMap(name => defined.filter(target => target.name === name));
  });
}

/** The editor opens at the first function that is still to be written. */
export function chooseTarget(targets: readonly Target[]): Target | undefined {
  return targets.find(target => !target.isWritten) ?? targets[0];
}

function listFunctions(file: string, text: string): readonly Target[] {
  const targets: Target[] = [];
  const walk = typescriptLanguage.parser.parse(text).cursor();
  while (walk.next()) {
    if (!NAME_NODES.includes(walk.name)) continue;
    const declaration = walk.node.parent!;
    const isArrow = declaration.getChild('ArrowFunction') !== null;
    if (!DECLARATIONS.includes(declaration.name) && !isArrow) continue;
    const isExported = declaration.parent?.name === 'ExportDeclaration';
    const whole = isExported ? declaration.parent! : declaration;
    const before = whole.prevSibling;
    const todoAt = text.slice(whole.from, whole.to).search(TODO);
    const isWritten = todoAt === -1;
    targets.push({
      file,
      name: text.slice(walk.from, walk.to),
      isWritten,
      from: before?.name === 'BlockComment' ? before.from : whole.from,
      cursor: isWritten ? walk.from : whole.from + todoAt,
    });
  }
  return targets;
}
