/**
 * The determinism rule: no real clock, no real timer, and no randomness without a seed. The kit's
 * own tests have a milder one, which refuses only what measures or awaits a span of time.
 *
 * Both follow references, so they also see `globalThis.Date`, `const {random} = Math` and aliases.
 * Arithmetic on given dates is allowed: `new Date(ms)`, `Date.parse` and `Date.UTC`.
 */
import {ASTUtils} from '@typescript-eslint/utils';
import type {TSESTree} from '@typescript-eslint/utils';
import {defineRule} from './rule';
import type {Rule, RuleContext} from './rule';

/** Members by name, with `ANY_USE` at the ones to find. */
interface TraceMap {
  readonly [member: string]: TraceMap;
}

interface Reference {
  readonly node: TSESTree.Node;
  readonly path: readonly string[];
}

/** The tracker has this method, but the types that typescript-eslint gives it do not. */
type Tracker = InstanceType<typeof ASTUtils.ReferenceTracker> & {
  iteratePropertyReferences(node: TSESTree.Node, map: TraceMap): Iterable<Reference>;
};

const ANY_USE = {[ASTUtils.ReferenceTracker.READ]: true};

function anyUseOf(...names: readonly string[]): TraceMap {
  return Object.fromEntries(names.map(name => [name, ANY_USE]));
}

const PROCESS = anyUseOf('hrtime', 'uptime', 'cpuUsage');
const WEB_CRYPTO = {...anyUseOf('getRandomValues', 'randomUUID'), subtle: anyUseOf('generateKey')};

const GLOBALS: TraceMap = {
  ...anyUseOf('Date', 'performance', 'setTimeout', 'setInterval', 'setImmediate'),
  AbortSignal: anyUseOf('timeout'),
  Math: anyUseOf('random'),
  Temporal: anyUseOf('Now'),
  crypto: WEB_CRYPTO,
  process: PROCESS,
};

/** Modules of Node.js that are refused as a whole. */
const CLOCK_MODULES = /^(node:)?(timers|timers\/promises|perf_hooks)$/;

const MODULES: TraceMap = Object.fromEntries(Object.entries({
  crypto: {
    ...WEB_CRYPTO,
    webcrypto: WEB_CRYPTO,
    ...anyUseOf(
      'randomBytes', 'pseudoRandomBytes', 'randomInt', 'randomFill', 'randomFillSync',
      'generateKey', 'generateKeySync', 'generateKeyPair', 'generateKeyPairSync', 'generatePrime',
      'generatePrimeSync'),
  },
  os: anyUseOf('uptime'),
  process: PROCESS,
}).flatMap(([name, members]) => [[name, members], [`node:${name}`, members]]));

/** The rule sees only globals that the configuration declares. */
export const TRACKED_GLOBALS: readonly string[] = [...Object.keys(GLOBALS), 'globalThis', 'global'];

const STATEMENTS = ':matches(ImportDeclaration, ExportNamedDeclaration, ExportAllDeclaration)' +
  '[importKind!="type"][exportKind!="type"] > Literal.source';
const LOADING_CALLS = 'CallExpression:matches([callee.name=/^(require|getBuiltinModule)$/], ' +
  '[callee.property.name=/^(require|getBuiltinModule)$/])';

export const noRealTime = refuseUses({
  globals: GLOBALS, modules: MODULES,
  message: '{{name}} differs from run to run. Use the world\'s clock and its seeded chance, or ' +
    'name this file under `nondeterministic` in its part.ts or lab.ts, with the reason.',
});

export const noRace = refuseUses({
  globals: {
    ...anyUseOf('Date', 'performance', 'setTimeout', 'setInterval'),
    AbortSignal: anyUseOf('timeout'), Temporal: anyUseOf('Now'), process: PROCESS,
  },
  modules: {'process': PROCESS, 'node:process': PROCESS},
  message: '{{name}} lets the machine\'s speed decide. Count, use sinon\'s fake timers, or wait ' +
    'for an event with tests/kit/waiting.ts.',
});

interface Refused {
  readonly globals: TraceMap;
  readonly modules: TraceMap;
  readonly message: string;
}

function refuseUses({globals, modules, message}: Refused): Rule {
  return defineRule({real: message}, context => {
    const {sourceCode} = context;
    const tracker = new ASTUtils.ReferenceTracker(sourceCode.getScope(sourceCode.ast), {
      mode: 'legacy', globalObjectNames: ['globalThis', 'global'],
    }) as Tracker;

    /** @param values the expressions whose value is the module. */
    const checkModule = (specifier: TSESTree.Node, values: readonly TSESTree.Node[] = []): void => {
      const name = ASTUtils.getStringIfConstant(specifier, sourceCode.getScope(specifier)) ?? '';
      if (CLOCK_MODULES.test(name)) report(context, [{node: specifier, path: [name]}]);
      if (!Object.hasOwn(modules, name)) return;
      const members = {...modules[name], default: {...modules[name]}};
      for (const value of values) {
        report(context, tracker.iteratePropertyReferences(value, members));
      }
    };

    return {
      Program: () => {
        report(context, tracker.iterateGlobalReferences(globals));
        report(context, tracker.iterateEsmReferences(modules));
      },
      [STATEMENTS]: (source: TSESTree.Node) => checkModule(source),
      [LOADING_CALLS]: (call: TSESTree.CallExpression) => {
        if (call.arguments[0] !== undefined) checkModule(call.arguments[0], [call]);
      },
      ImportExpression: ({source, parent}) => checkModule(source, [parent]),
      TSExternalModuleReference: ({expression, parent}) => checkModule(expression,
        sourceCode.getDeclaredVariables(parent)
          .flatMap(({references}) => references.map(({identifier}) => identifier))),
    };
  });
}

function report(context: RuleContext, found: Iterable<Reference>): void {
  for (const {node, path} of found) {
    if (isInType(node) || (path.at(-1) === 'Date' && isDateArithmetic(node))) continue;
    context.report({node, messageId: 'real', data: {name: path.join('.')}});
  }
}

function isInType({parent}: TSESTree.Node): boolean {
  return ['TSTypeReference', 'TSTypeQuery', 'TSQualifiedName', 'TSInterfaceHeritage']
    .includes(parent?.type ?? '');
}

/** Whether a use of `Date` leaves the clock alone. */
function isDateArithmetic(date: TSESTree.Node): boolean {
  const {parent} = date;
  switch (parent?.type) {
    case 'NewExpression':
      return parent.callee === date && parent.arguments.some(({type}) => type !== 'SpreadElement');
    case 'MemberExpression':
      return ['parse', 'UTC', 'prototype'].includes(ASTUtils.getPropertyName(parent) ?? '');
    case 'BinaryExpression':
      return parent.operator === 'instanceof';
    default:
      return false;
  }
}
