/** Makes the reference look as it would midway through a lab: later functions are still a todo. */
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {root} from '../../../../harness/host/register.js';
import type {Unit} from '../../../../harness/feedback/progress/units';
import {findSubject} from '../../../../harness/scenario/subject';
import type {Subject} from '../../../../harness/scenario/subject';

/** Every stage of a lab is made from the same texts. */
const bodiesByText = new Map<string, ReadonlyMap<string, ts.Node>>();

/** Keys are names, with their class if they have one: 'RaftLog.append'. */
function bodiesIn(text: string): ReadonlyMap<string, ts.Node> {
  const known = bodiesByText.get(text);
  if (known !== undefined) return known;
  const bodies = new Map<string, ts.Node>();
  for (const node of ts.createSourceFile('x.ts', text, ts.ScriptTarget.Latest, true).statements) {
    if (ts.isFunctionDeclaration(node)) bodies.set(node.name!.text, node.body!);
    if (!ts.isClassDeclaration(node)) continue;
    for (const member of node.members) {
      const {body} = member as ts.MethodDeclaration;
      if (body) bodies.set(`${node.name!.text}.${member.name?.getText() ?? 'constructor'}`, body);
    }
  }
  bodiesByText.set(text, bodies);
  return bodies;
}

/** @param written names of functions, methods or classes. */
export function stagedSolution(unit: Unit, written: readonly string[], folder: string): Subject {
  const {lab, part} = unit;
  const overlay: Record<string, string> = {};
  const stage = fs.mkdtempSync(path.join(folder, 'stage-'));
  for (const file of new Set([...lab.files.map(own => own.file), ...part?.goesOnIn ?? []])) {
    const owner = lab.parts?.find(({files}) => files.includes(file));
    if (owner && owner.letter < part!.letter) continue;
    const blanks = bodiesIn(fs.readFileSync(path.join(root, 'skeleton', file), 'utf8'));
    const solved = fs.readFileSync(path.join(root, 'reference', file), 'utf8');
    let text = solved;
    for (const [name, body] of [...bodiesIn(solved)].reverse()) {
      const blank = blanks.get(name)?.getText() ?? '';
      const call = new RegExp(`todo\\(${lab.number}, '.+?'`).exec(blank);
      if (!call || [name, ...name.split('.')].some(word => written.includes(word))) continue;
      text = `${text.slice(0, body.getStart())}{ return ${call[0]}); }${text.slice(body.end)}`;
    }
    if (text === solved) continue;
    overlay[file] = path.join(stage, path.basename(file));
    const source = lab.isFromScratch ? lab.elective : 'raft';
    fs.writeFileSync(overlay[file], `import {todo} from '#${source}';\n${text}`);
  }
  return {...findSubject('reference'), overlay};
}
