/**
 * The skeleton with full comments, which also say how each function is written.
 *
 * Comments in skeleton/ are brief: what a function is for, what it promises, and what goes wrong.
 * The full ones stand in the reference, above the bodies that they explain.
 * Promises: code, signatures and `TODO(lab n)` stay as they are.
 * Read next: copy-files.ts, which asks for it.
 */
import fs from 'node:fs';
import path from 'node:path';
import type TypeScript from 'typescript';
import {root} from '../host/register.js';
import {requireTypeScript} from './lazy-typescript';

interface Span {
  readonly start: number;
  readonly end: number;
}

/** A part of a file that can have a comment of its own: 'file', 'RaftLog', 'RaftLog.append'. */
export interface CommentedPart {
  readonly name: string;
  readonly comment: Span | undefined;
}

/** A comment that a course has changed stays as it is. */
export function withFullComments(file: string, text: string): string {
  const read = (folder: string): string => fs.readFileSync(path.join(root, folder, file), 'utf8');
  const brief = read('skeleton');
  if (text === brief) return withCommentsOf(read('reference'), text);
  const [ofKit, own] = [listComments(brief.replaceAll('\r\n', '\n')), listComments(text)];
  return withCommentsOf(read('reference'), text, name => own.get(name) === ofKit.get(name));
}

function listComments(text: string): ReadonlyMap<string, string | undefined> {
  return new Map(commentedParts(text).map(({name, comment}) =>
    [name, comment === undefined ? undefined : text.slice(comment.start, comment.end)]));
}

/** @param isMeant Which parts get the other text's comments; all by default. */
export function withCommentsOf(
  other: string, text: string, isMeant: (name: string) => boolean = () => true,
): string {
  const comments = listComments(other);
  return commentedParts(text).filter(({name}) => isMeant(name)).reverse()
    .reduce((all, {name, comment}) => {
      const put = comments.get(name);
      if (put === undefined || comment === undefined) return all;
      return all.slice(0, comment.start) + put + all.slice(comment.end);
    }, text);
}

/** Pages show lines that `npm test` prints. Their line numbers move with the comments. */
export function withLinesIn(page: string, skeletonOf: (file: string) => string): string {
  const shown = /(not written yet: (\w+)\(\) +skeleton\/([\w-]+\.ts):)(\d+)/g;
  return page.replace(shown, (all: string, ...found: readonly string[]) => {
    const [before = '', name = '', file = '', line = ''] = found;
    const call = new RegExp(`todo\\(\\d+, '(?:\\w+\\.)?${name}'`);
    const at = skeletonOf(file).split('\n').findIndex(one => call.test(one));
    return at < 0 ? all : before + String(at + 1).padEnd(line.length);
  });
}

/** The file's head, and each class, method and function, in their order. */
export function commentedParts(text: string): readonly CommentedPart[] {
  const ts = requireTypeScript();
  const source = ts.createSourceFile('file.ts', text, ts.ScriptTarget.Latest, true);
  const parts: CommentedPart[] = [{name: 'file', comment: before(source, text)[0]}];
  const add = (node: TypeScript.Node, name: string): void => {
    const comment = before(node, text).filter(({start}) => text.startsWith('/*', start)).at(-1);
    parts.push({name, comment});
  };
  for (const statement of source.statements) {
    if (ts.isFunctionDeclaration(statement)) add(statement, statement.name?.text ?? '');
    if (!ts.isClassDeclaration(statement)) continue;
    const name = statement.name?.text ?? '';
    add(statement, name);
    for (const member of statement.members) {
      if (ts.isConstructorDeclaration(member)) add(member, `${name}.constructor`);
      else if (ts.isMethodDeclaration(member) || ts.isGetAccessorDeclaration(member)) {
        add(member, `${name}.${member.name.getText()}`);
      }
    }
  }
  return parts;
}

function before(node: TypeScript.Node, text: string): readonly Span[] {
  const ts = requireTypeScript();
  return (ts.getLeadingCommentRanges(text, node.getFullStart()) ?? [])
    .map(({pos, end}) => ({start: pos, end}));
}
