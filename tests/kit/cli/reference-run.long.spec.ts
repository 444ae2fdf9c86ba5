/** A run on the kit's own solution says so at its end, and is nobody's progress. */
import {expect} from 'chai';
import {EditedKit} from '../compatibility/manual/edited-kit';
import {copyOf, flotilla} from './run-flotilla';

const NOTE = 'This run tested the kit\'s own solution, in reference/.\nIt did not test skeleton/.';
const KIT_SPEC = 'tests/kit/feedback/report/markup.spec.ts';
const EXAMPLE = 'tests/1-log/append.test.ts';

const RUNS = [
  {typed: 'log', offered: 'log'},
  {typed: 'log step 2 --subject reference', offered: 'log --step 2'},
  {typed: 'warm-up --subject ./reference', offered: 'warm-up'},
  {typed: EXAMPLE, offered: EXAMPLE},
  {typed: `log ${KIT_SPEC}`, offered: '1'},
];

describe('a run on the reference', () => {
  for (const {typed, offered} of RUNS) {
    it(`ends with the command for the skeleton: test ${typed}`, () => {
      const {out, code} = flotilla(['test', ...typed.split(' ')]);
      const ending = out.trimEnd().split('\n').slice(-7).join('\n');

      expect(ending).to.include(NOTE)
        .and.include(`  npx flotilla test ${offered} --subject skeleton\n`)
        .and.match(/\n\d+ passed, 0 failed$/);
      expect(out).to.not.match(/Done:|Next:| done\./);
      expect(code).to.equal(0);
    });
  }

  it('has no note if only the kit\'s own specs run', () => {
    expect(flotilla(['test', KIT_SPEC]).out).to.include(' passed').and.not.include('skeleton');
  });

  it('has no note with another reporter', () => {
    const {out, err} = flotilla(['test', 'warm-up', '--reporter', 'dot']);
    expect(out + err).to.include(' passing').and.not.include('skeleton');
  });

  it('differs from a run on a copy of the reference, which is somebody\'s work', () => {
    const mine = copyOf('reference');
    try {
      const {out} = flotilla(['test', 'warm-up', '--subject', mine.path]);
      expect(out).to.include('Done: Warm-up').and.not.include(NOTE);
    } finally {
      mine.clean();
    }
  });

  it('ends as usual if the code of the lab\'s earlier part has changed', () => {
    const kit = new EditedKit();
    try {
      kit.type('npx flotilla test 7a --step 2');
      kit.replace('reference/log.ts', /$/, '// An edit.\n');
      expect(kit.type('npx flotilla test 7b --step 2')).to.include(NOTE);
    } finally {
      kit.remove();
    }
  });

  for (const typed of ['--subject reference', '--way full']) {
    it(`leads to no next step in status ${typed}`, () => {
      expect(flotilla(['status', ...typed.split(' ')]).out)
        .to.include('npx flotilla status --subject skeleton').and.not.include('Next:');
    });
  }
});
