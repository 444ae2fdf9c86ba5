/**
 * The kit's own ESLint rules, as the plugin `flotilla`. eslint.config.mjs says where each applies.
 *
 * Read next: ../lint-rules.long.spec.ts, which has examples of each.
 */
import {digestKitFiles} from '../../../../harness/parts/build';
import {listKitFiles, toKitPath} from '../../../../harness/parts/kit-files';
import {noDoubleCast, typedRequire} from './casts';
import {fileHead, subjectFirst} from './comments';
import {publicImports} from './public-files';
import {noRace, noRealTime} from './real-time';
import {refuseSelector} from './rule';
import {serverWords} from './server-words';
import {maxFunctionLines, noModuleVariable} from './structure';
import {noSpelledTestCommand} from './test-commands';

function memberNamed(name: string): string {
  return `MemberExpression:matches([property.name="${name}"], [property.value="${name}"])`;
}

export const plugin = {
  meta: {
    name: 'flotilla',
    // ESLint's cache knows a plugin by its version, so this changes with the rules and the parser.
    version: digestKitFiles([...listKitFiles(toKitPath(__dirname)), 'package-lock.json']),
  },
  rules: {
    'file-head': fileHead,
    'max-function-lines': maxFunctionLines,
    'no-default-export': refuseSelector(
      'ExportDefaultDeclaration, TSExportAssignment, ' +
      ':matches(ExportSpecifier, ExportAllDeclaration)' +
      ':matches([exported.name="default"], [exported.value="default"])',
      'Export it by name, so that it has the same name everywhere.'),
    'no-double-cast': noDoubleCast,
    'no-focused-test': refuseSelector(
      `CallExpression > ${memberNamed('only')}.callee, ` +
      `${memberNamed('only')}[object.name=/^(describe|context|it|specify)$/], ` +
      'VariableDeclarator[init.name=/^(describe|context|it|specify)$/] Property[key.name="only"]',
      'This skips all other tests. Use --grep to run one.'),
    'no-module-variable': noModuleVariable,
    'no-race': noRace,
    'no-real-time': noRealTime,
    'no-spelled-test-command': noSpelledTestCommand,
    'no-test-timeout': refuseSelector(
      `CallExpression > ${memberNamed('timeout')}.callee`,
      'A test must not fail on a slow machine. All tests share the limit in .mocharc.json.'),
    'public-imports': publicImports,
    'server-words': serverWords,
    'subject-first': subjectFirst,
    'typed-require': typedRequire,
  },
};
