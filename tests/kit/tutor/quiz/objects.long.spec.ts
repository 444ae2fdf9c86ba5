/**
 * Questions about objects of labs 1, 2 and 7: the picture holds all that is needed, since a plain
 * model that reads nothing else finds the right answer.
 */
import {expect} from 'chai';
import {makeQuestions} from '../../../../harness/tutor/quiz/make-questions';
import {openCode} from '../../../../harness/tutor/quiz/quiz-code';
import {findSubject} from '../../../../harness/scenario/subject';
import {bySize} from '../../full-size';

type Model = (picture: readonly string[], asks: string) => string;

/** Models of labs, by the lab's number. */
const MODELS: Readonly<Record<number, Model>> = {1: logAnswer, 2: networkAnswer, 7: storeAnswer};
const COUNT = bySize({usual: 3, full: 6});

describe('questions about an object', () => {
  for (const [lab, answer] of Object.entries(MODELS)) {
    it(`can be answered from its picture: lab ${lab}`, async () => {
      const code = openCode(findSubject('reference'), Number(lab));
      let count = 0;
      for (let seed = 1; count < COUNT; seed++) {
        for (const question of await makeQuestions({lab: Number(lab), count: 2, seed}, code)) {
          const {template, asks, choices, right} = question;
          if (!('picture' in question) || template !== 'result') continue;
          expect(choices[right]!.text, `${question.picture.join('\n')}\n${asks}`)
            .to.equal(answer(question.picture, asks));
          count++;
        }
      }
      await code.close();
    });
  }
});

function logAnswer([held = '']: readonly string[], asks: string): string {
  const log = held.match(/\d+/g)!.map(Number);
  const [, index, term, sent = ''] = /prev=(\d+)\/(\d+) entries=\[(.*?)\]/.exec(asks)!;
  const isAccepted = index === '0' || log[Number(index) - 1] === Number(term);
  for (const [place, entryTerm] of sent.split(' ').map(one => one.split('/').map(Number))) {
    if (!isAccepted || log[place! - 1] === entryTerm) continue;
    log.splice(place! - 1, Infinity, entryTerm!);
  }
  return `${isAccepted}, and the log holds ${log.join(' ')}`;
}

function storeAnswer(picture: readonly string[], asks: string): string {
  const values: Record<string, string | undefined> = {};
  const serials: Record<string, number> = {};
  const apply = (line: string): void => {
    const [, client = '', serial] = /\((C\d) #(\d)\)/.exec(line)!;
    if (Number(serial) <= (serials[client] ?? 0)) return;
    serials[client] = Number(serial);
    const [, value = ''] = /"(.*?)"/.exec(line) ?? [];
    const [, key = ''] = /\b([xy])\b/.exec(line.replace(/"\w"/, ''))!;
    values[key] = line.includes('delete') ? undefined
      : line.includes('append') ? (values[key] ?? '') + value : value;
  };
  for (const line of picture) if (line.startsWith('  ')) apply(line);
  apply(asks);
  return ['x', 'y'].map(key => `${key} = ${JSON.stringify(values[key] ?? null)}`).join(', ');
}

/** Sends, cuts and restarts in their order; a message looks at its link twice. */
function networkAnswer(picture: readonly string[], asks: string): string {
  const [, receiver] = /(S\d) receives/.exec(asks)!;
  const steps = picture.flatMap(line => {
    const [, ms, does] = /^t=(\d+)ms +(.*)$/.exec(line) ?? [];
    return does === undefined ? [] : [{ms: Number(ms), does}];
  });
  const isCutAt = (at: number, from: string, to: string): boolean => {
    let isCut = false;
    for (const {ms, does} of steps) {
      if (ms > at) break;
      if (does === 'heal()') isCut = false;
      const named: readonly string[] = does.match(/S\d/g) ?? [];
      if (does.startsWith('cutOff')) isCut ||= named.includes(from) || named.includes(to);
      if (does.startsWith('cutOneWay')) isCut ||= named[0] === from && named[1] === to;
      // The third server is alone.
      if (does.startsWith('partition')) isCut ||= named[2] === from || named[2] === to;
    }
    return isCut;
  };
  const received = steps.flatMap(({ms, does}) => {
    const [, from = '', letter = '', old, to] =
      /^(S\d) sends '?(\w)'?( = \['old'\])? to (S\d)/.exec(does) ?? [];
    const dueMs = ms + 9;
    const isGone = steps.some(step =>
      step.does.includes(`createEndpoint('${to}')`) && step.ms >= dueMs);
    if (to !== receiver || isGone || isCutAt(ms, from, to!) || isCutAt(dueMs, from, to!)) return [];
    const isTwice = steps.some(step => step.does.startsWith('setDuplication') && step.ms < ms);
    const message = old === undefined ? letter : '["old"]';
    return isTwice ? [message, message] : [message];
  });
  return received.join(', ') || 'nothing';
}
