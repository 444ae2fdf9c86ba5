/**
 * Gives a page's JSON to the reader that it is written for.
 *
 * JSON that fits no other reader counts as settings, so an example of a new format fails.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {StateReports} from '../../../../harness/guests/state-reports';
import type {Input} from '../../../../harness/host/box';
import {COURSE_FILE, readRules} from '../../../../harness/gradebook/inputs/policy-file';
import {
  HELLO, checkGreeting, endLine, inputLine, readAnswer, readObject,
} from '../../../../harness/scenario/programs/wire';
import {allLabs} from '../../../../harness/scenario/labs';
import {OWN_LAB_PAGE} from './snippets';
import type {Snippet} from './snippets';

type Fields = Record<string, unknown>;

const COURSE_PAGES = [
  'docs/canvas.md', 'docs/course.md', 'docs/first-term.md', 'docs/gradescope.md',
  'docs/moodle.md', 'docs/plain-folder.md',
];
const FIELDS_BY_CALL = new Map([['start', ['command']], ['snapshot', ['index', 'data']]]);
const TIMER: Input = {kind: 'timer', nowMs: 0};

/** The policy of the page about one's own lab needs that lab, so the test of that page reads it. */
export function isJsonExample({text, file}: Snippet): boolean {
  return /^\{?"[^"]+":/.test(text) && file !== OWN_LAB_PAGE;
}

/** @param folder takes the files that the readers need. */
export function expectJsonRead(example: Snippet, folder: string): void {
  const {text, file} = example;
  const fields = JSON.parse(text.startsWith('"') ? `{${text}}` : text) as Fields;
  if (file === 'docs/imports.md') {
    const options = fields['compilerOptions'] ?? fields;
    expect(ts.convertCompilerOptionsFromJson(options, folder).errors).to.deep.equal([]);
  } else if (file.endsWith('/programs.md')) {
    expectWireFields(fields);
  } else if (file === 'HANDOUT.md' && 'type' in fields) {
    // The handout warns of this field of package.json. Only Node.js reads it.
    expect(fields).to.deep.equal({type: 'module'});
  } else {
    const isCourse = COURSE_PAGES.includes(file);
    const settingsFile = path.join(folder, isCourse ? COURSE_FILE : 'policy.json');
    // `course new` always writes a time zone.
    const given = isCourse ? {timeZone: 'Europe/Berlin'} : {};
    fs.writeFileSync(settingsFile, JSON.stringify({...given, ...wholeSettings(fields, example)}));
    readRules(settingsFile, allLabs());
  }
}

/** In a table of settings, an example is the value of the row's setting, or of a part of it. */
function wholeSettings(fields: Fields, {rowTitle = '', text}: Snippet): Fields {
  const setting = /^`([\w.]+)`$/.exec(rowTitle)?.[1];
  if (setting === undefined || text.startsWith('"')) return fields;
  const keys = setting.replace(/\.N\..*/, '').split('.');
  return keys.reduceRight((inner: Fields, key) => ({[key]: inner}), fields);
}

/** The page of the protocol shows greetings, and parts of inputs and answers. */
function expectWireFields(fields: Fields): void {
  const text = JSON.stringify(fields);
  if ('protocol' in fields) {
    checkGreeting(text);
  } else if ('mayBeLate' in fields) {
    const timing = checkGreeting('{"protocol":1,"heartbeatIntervalMs":50,"electionTimeoutMs":500}');
    const boot: Input = {
      kind: 'boot', nowMs: 0, incarnation: 1, servers: [], seed: 0, disk: [], settings: text,
    };
    expect(JSON.parse(inputLine(1, 'S1', boot, timing))).to.include(fields);
  } else {
    const effects = readAnswer(JSON.stringify(wholeAnswer(fields)), TIMER, new StateReports());
    expect(effects).to.not.deep.equal([]);
  }
}

function wholeAnswer(fields: Fields): Fields {
  if ('isLeader' in fields) return {state: fields};
  if ('entries' in fields) return {state: {term: 2, isLeader: false}, log: fields};
  const isError = ['stack', 'isStuck', 'isNotWritten', 'isKitBug'].some(name => name in fields);
  if (isError) return {error: {text: 'failed', ...fields}};
  return fields;
}

interface ShownInput {
  readonly type: string;
  readonly id: number;
  readonly now: number;
  readonly self: string;
  readonly servers: readonly string[];
  readonly seed: number;
  readonly records: readonly unknown[];
  readonly from: string;
  readonly message: unknown;
}

/** The kit must write each "→" line as it is shown, and accept the "←" line after it. */
export function expectSameDialogue(dialogue: string): void {
  const reports = new StateReports();
  for (const exchange of dialogue.split(/^→ /m).slice(1)) {
    const [sent = '', answer = ''] = exchange.split('\n← ');
    const shown = JSON.parse(sent) as ShownInput;
    if (shown.type === 'hello') {
      expect(HELLO).to.equal(sent);
      checkGreeting(answer);
    } else if (shown.type === 'end') {
      expect(endLine(shown.id)).to.equal(sent);
      readObject(answer);
    } else {
      const input = toInput(shown);
      expect(inputLine(shown.id, shown.self, input)).to.equal(sent);
      readAnswer(answer, input, reports);
    }
  }
}

function toInput(shown: ShownInput): Input {
  const {type, now: nowMs} = shown;
  if (type === 'timer') return {kind: 'timer', nowMs};
  if (type === 'receive') {
    return {kind: 'receive', nowMs, from: shown.from, message: JSON.stringify(shown.message)};
  }
  const fields = FIELDS_BY_CALL.get(type);
  if (fields !== undefined) {
    return {kind: 'call', nowMs, callId: 1, method: type, arguments: JSON.stringify(shown, fields)};
  }
  return {
    kind: 'boot',
    nowMs,
    incarnation: 1,
    servers: shown.servers,
    // A program gets the seed without its lowest bit.
    seed: shown.seed * 2,
    disk: shown.records.map(record => JSON.stringify(record)),
    settings: JSON.stringify(shown, ['heartbeatIntervalMs', 'electionTimeoutMs']),
  };
}
