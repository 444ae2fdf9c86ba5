/** A seed of `go-test` from kit 0.4.0 gives the same run with `--kit 0.4.0`. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {flotilla} from '../cli/run-flotilla';
import {useRecentGo} from '../extras/go-labs/checkouts';

const FIXTURE = path.join(__dirname, 'fixtures/f79e97c2/go-seeds');
const outputsBySeed =
  JSON.parse(fs.readFileSync(path.join(FIXTURE, 'outputs.json'), 'utf8')) as Record<string, string>;

describe('the seeds of go-test in f79e97c2', () => {
  useRecentGo();

  for (const [seed, output] of Object.entries(outputsBySeed)) {
    it(`repeats seed ${seed}`, () => {
      const words = ['go-test', path.join(FIXTURE, 'mixed'), '--seed', seed, '--kit', '0.4.0'];
      const {out} = flotilla(words);
      expect(out).to.include(output).and.match(/Repeat .* --kit 0\.4\.0$/m);
    });
  }
});
