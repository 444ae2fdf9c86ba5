/** The memory watch looks for no other processes of a program that cannot start any. */
import {expect} from 'chai';
import sinon from 'sinon';
import {CONFINEMENTS} from '../../../../harness/grade/sandbox/confinement';
import {programForScript} from '../../../../harness/grade/sandbox/deno';
import {SERVERS} from '../../../../harness/grade/sandbox/limits';
import {memoryWatch} from '../../../../harness/grade/sandbox/memory-watch';
import {startProgram} from '../../../../harness/grade/sandbox/start-program';

const SCRIPT = {file: 'guest.js', arguments: [], v8Flags: [], mounts: [], limits: SERVERS};
const NODE = {outside: process.execPath, inside: process.execPath};
const WALL = {executable: 'deno', name: 'Deno', folder: __dirname};
const TIER_3 = {...CONFINEMENTS[3], commandLine: () => [process.execPath, '--version']};

describe('the memory watch on tier 3', () => {
  afterEach(() => sinon.restore());

  for (const wall of [WALL, undefined]) {
    const title = wall ? 'looks at a guest under Deno alone' : 'looks for the children of Node.js';
    it(title, async () => {
      const watch = sinon.stub(memoryWatch, 'watch').returns({end: () => false});
      const program = programForScript(SCRIPT, {node: NODE, wall});

      const {child} = startProgram(TIER_3, program, {user: 1, group: 1}, ['ignore', 'ignore']);
      await new Promise(resolve => child.on('exit', resolve));

      expect(watch.firstCall.args[0].isAlone).to.equal(wall !== undefined);
    });
  }
});
