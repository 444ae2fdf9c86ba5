/** Mistakes in states/explore.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(0, 'states/explore.ts', {
  'X-newest-first': {
    mistake: 'goes on with the state that was found last',
    harms: 'progress',
    edits: [
      ['  for (const former of states) {\n    for',
       '  const waiting = [first];\n' +
       '  for (let former = waiting.pop(); former !== undefined; former = waiting.pop()) {\n' +
       '    for'],
      ['        states.push(next);', '        states.push(next);\n        waiting.push(next);'],
    ],
    caughtBy: ['every-state-3', 'every-state-6'],
    says: /the nearest come first/,
    golden: true,
  },
  'X-order-of-keys': {
    mistake: 'takes states for different whose keys stand in another order',
    harms: 'progress',
    edits: [['fields.sort().join()', 'fields.join()']],
    caughtBy: ['every-state-7'],
    says: /has a state twice/,
  },
  'X-order-of-inner-keys': {
    mistake: 'sorts the keys of the outer object only, and loses what is inside',
    harms: 'progress',
    edits: [['  if (Array.isArray(state)) return `[${state.map(textOf).join()}]`;',
             '  if (typeof state === \'object\') {\n' +
             '    return JSON.stringify(state, Object.keys(state ?? {}).sort());\n  }']],
    caughtBy: ['every-state-8'],
    says: /lacks a state/,
  },
  'X-compares-as-text': {
    mistake: 'compares states as String writes them',
    harms: 'progress',
    edits: [['  if (typeof state !== \'object\' || state === null) return JSON.stringify(state);',
             '  if (typeof state !== \'object\' || state === null) return String(state);']],
    caughtBy: ['every-state-10'],
    says: /lacks a state that can be reached/,
    golden: true,
  },
  'X-lists-are-objects': {
    mistake: 'takes an empty list for an empty object',
    harms: 'progress',
    edits: [['  if (Array.isArray(state)) return `[${state.map(textOf).join()}]`;\n', '']],
    caughtBy: ['every-state-10'],
    says: /lacks a state that can be reached/,
  },
  'X-bare-keys': {
    mistake: 'writes keys without quotes, so that one key looks like two',
    harms: 'progress',
    edits: [['${JSON.stringify(key)}:', '${key}:']],
    caughtBy: ['every-state-10'],
    says: /lacks a state that can be reached/,
  },
  'X-false-is-no-state': {
    mistake: 'takes a state that is false or empty for none',
    harms: 'progress',
    edits: [['  return found === undefined ? undefined : pathTo(found);',
             '  return !found?.state ? undefined : pathTo(found);']],
    caughtBy: ['way-9'],
    says: /shortestPath found no way — there is one of 6 events/,
  },
  'X-remembers-a-model': {
    mistake: 'keeps the states of the first model for all others',
    harms: 'progress',
    edits: [
      ['  const {initialState} = model;\n',
       '  if (kept !== undefined) return kept as readonly Visited<State, Event>[];\n' +
       '  const {initialState} = model;\n'],
      ['  return states;\n}', '  kept = states;\n  return states;\n}'],
      ['/** All states, the nearest first. */',
       'let kept: unknown;\n\n/** All states, the nearest first. */'],
    ],
    caughtBy: ['next-model'],
    says: /reachableStates does not begin with the initial state/,
    golden: true,
  },
  'X-last-is-no-trap': {
    mistake: 'does not look whether the state that it found last is a trap',
    harms: 'progress',
    edits: [['const trap = states.find(one => !saved.has(one));',
             'const trap = states.find((one, n) =>\n' +
             '    !saved.has(one) && (n === 0 || n < states.length - 1));']],
    caughtBy: ['trap-6'],
    says: /pathToTrap found no way — there is one of 1 events/,
  },
  'X-compares-objects': {
    mistake: 'takes a state for known only if it is the same object',
    harms: 'progress',
    edits: [
      ['const known = new Map([[textOf(initialState), first]]);',
       'const known = new Map<unknown, Visited<State, Event>>([[initialState, first]]);'],
      ['const text = textOf(state);', 'const text = state;'],
    ],
    caughtBy: ['every-state-3'],
    says: /does not end|died|took/,
  },
  'X-without-the-first': {
    mistake: 'leaves out the initial state',
    harms: 'progress',
    edits: [['return visit(model).map(({state}) => state);\n}\n\n/**\n * The fewest',
             'return visit(model).slice(1).map(({state}) => state);\n}\n\n/**\n * The fewest']],
    caughtBy: ['every-state-2', 'every-state-3'],
    says: /does not begin with the initial state/,
  },
  'X-two-events-at-most': {
    mistake: 'stops where nothing new was found by the first event',
    harms: 'progress',
    edits: [['      former.leadsTo.push(next);', '      former.leadsTo.push(next);\n' +
             '      if (next === former) break;']],
    caughtBy: ['every-state-3', 'every-state-5'],
    says: /lacks a state/,
  },
  'X-never-at-the-goal': {
    mistake: 'does not look at the initial state',
    harms: 'progress',
    edits: [['const found = visit(model).find(({state}) => isWanted(state));',
             'const found = visit(model).slice(1).find(({state}) => isWanted(state));']],
    caughtBy: ['way-1'],
    says: /found no way/,
  },
  'X-from-the-end': {
    mistake: 'tells the way from its end',
    harms: 'progress',
    edits: [['return path.reverse();', 'return path;']],
    caughtBy: ['trap-3', 'way-2'],
    says: /does not lead (into a trap|to)/,
  },
  'X-visits-twice': {
    mistake: 'visits all states once for the number of them, and once more',
    harms: 'nothing',
    edits: [['  return visit(model).filter(one =>',
             '  if (visit(model).length === 0) return [];\n  return visit(model).filter(one =>']],
    caughtBy: ['deadlocks-3'],
    says: /called nextState \d+ times/,
  },
  'X-deadlock-without-events': {
    mistake: 'takes only a state without events for a deadlock',
    harms: 'progress',
    edits: [['one.leadsTo.every(next => next === one)', 'one.leadsTo.length === 0']],
    caughtBy: ['deadlocks-3', 'deadlocks-4'],
    says: /deadlocks found 0 states/,
  },
  'X-one-event-is-enough': {
    mistake: 'takes a state for a deadlock if one event does not change it',
    harms: 'progress',
    edits: [['one.leadsTo.every(next => next === one)', 'one.leadsTo.some(next => next === one)']],
    caughtBy: ['deadlocks-2', 'deadlocks-3'],
    says: /deadlocks has a state that '.*' changes/,
  },
  'X-traps-are-still': {
    mistake: 'looks for traps among deadlocks only',
    harms: 'progress',
    edits: [['const trap = states.find(one => !saved.has(one));',
             'const trap = states.find(one =>\n' +
             '    !saved.has(one) && one.leadsTo.every(next => next === one));']],
    caughtBy: ['trap-3'],
    says: /pathToTrap found no way/,
    golden: true,
  },
  'X-no-trap-at-the-beginning': {
    mistake: 'does not take the initial state for a trap',
    harms: 'progress',
    edits: [['const trap = states.find(one => !saved.has(one));',
             'const trap = states.slice(1).find(one => !saved.has(one));']],
    caughtBy: ['trap-4'],
    says: /found a way of \d+ events/,
  },
  'X-one-step-from-the-goal': {
    mistake: 'takes a state for a trap if no single event leads to the goal',
    harms: 'progress',
    edits: [['for (const one of saved) for', 'for (const one of [...saved]) for']],
    caughtBy: ['trap-1', 'trap-5'],
    says: /found a way|does not lead into a trap/,
  },
});
