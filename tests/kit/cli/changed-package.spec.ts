/** Only the fields of package.json that the tests depend on count as a change. */
import {expect} from 'chai';
import {listChangedFields} from '../../../harness/cli/changed-given-files';

const RELEASED = {
  name: 'flotilla',
  flotilla: {role: 'student', handout: {guidance: 'less', answers: false}},
  imports: {'#raft': './harness/raft/index.ts'},
  scripts: {test: 'node harness/cli/flotilla.js test'},
  dependencies: {chai: '6.3.0', typescript: '6.0.3'},
};
const {flotilla, imports, scripts, dependencies} = RELEASED;

describe('a student\'s package.json', () => {
  for (const [what, fields, changed] of [
    ['a development tool', {devDependencies: {prettier: '^3.0.0'}}, []],
    ['a tool that was installed without -D', {dependencies: {...dependencies, eslint: '^9'}}, []],
    ['a script', {scripts: {format: 'prettier -w skeleton', ...scripts}}, []],
    ['settings of tools', {prettier: {semi: false}, packageManager: 'npm@11', author: 'Ann'}, []],
    ['the same TypeScript as a development tool',
      {dependencies: {chai: '6.3.0'}, devDependencies: {typescript: '^6.0.3'}}, []],
    ['trial edits', {flotilla: {...flotilla, handout: {guidance: 'full', answers: false}}}, []],
    ['another role', {flotilla: {...flotilla, role: 'kit'}}, ['flotilla']],
    ['a module type', {type: 'module'}, ['type']],
    ['an added import', {imports: {...imports, '#util': './skeleton/util.ts'}}, ['imports']],
    ['another test script', {scripts: {test: 'jest'}}, ['scripts.test']],
    ['another version', {dependencies: {...dependencies, chai: '^4.0.0'}}, ['dependencies.chai']],
    ['a removed package', {dependencies: {chai: '6.3.0'}}, ['dependencies.typescript']],
  ] as const) {
    it(`${changed.length === 0 ? 'may have' : 'has changed with'} ${what}`, () => {
      expect(listChangedFields(RELEASED, {...RELEASED, ...fields})).to.deep.equal(changed);
    });
  }
});
