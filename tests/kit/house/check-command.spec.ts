/**
 * `npm run check` reads its options, and answers as it goes.
 *
 * Read next: check-changed.long.spec.ts, which runs the real tools.
 */
import {expect} from 'chai';
import {readCheckOptions, runChecks} from './lint/check-command';

describe('npm run check', () => {
  it('prints a tool\'s findings while another tool still runs', async () => {
    const lines: string[] = [];
    let endSlowTool: (output: string) => void;
    const slowOutput = new Promise<string>(resolve => { endSlowTool = resolve; });
    const checks = [
      {name: 'Slow', run: () => slowOutput},
      {name: 'Quick', run: () => Promise.resolve('a.ts:1: wrong')},
    ];
    const verdict = runChecks({checks, notes: ['Skipped knip.']}, line => lines.push(line));
    await new Promise(setImmediate);
    expect(lines.splice(0)).to.deep.equal(
      ['Running: Slow, Quick', 'a.ts:1: wrong', 'Quick failed. Still running: Slow']);

    endSlowTool!('');
    expect(await verdict).to.equal(false);
    expect(lines).to.deep.equal(['Slow passed.', 'Failed: Quick', 'Skipped knip.']);
  });

  it('passes if every tool passes', async () => {
    const lines: string[] = [];
    const checks = ['A', 'B'].map(name => ({name, run: () => Promise.resolve('')}));
    expect(await runChecks({checks, notes: []}, line => lines.push(line))).to.equal(true);
    expect(lines.at(-1)).to.equal('All 2 checks passed.');
  });

  it('gives ESLint all words if --changed is not among them', () => {
    expect(readCheckOptions(['--prune-suppressions'])).to.deep.equal(
      {isChangedOnly: false, commit: undefined, eslintWords: ['--prune-suppressions']});
  });

  const rows = [
    {typed: '--changed --fix'},
    {typed: '--fix --changed'},
    {typed: '--changed main --fix', commit: 'main'},
    {typed: '--fix --changed=main', commit: 'main'},
    {typed: '--fix', takenByNpm: 'true'},
    {typed: 'main --fix', takenByNpm: 'true', commit: 'main'},
    {typed: '--fix', takenByNpm: 'main', commit: 'main'},
  ];
  for (const {typed, takenByNpm, commit} of rows) {
    it(`reads "${typed}" if npm took ${takenByNpm ?? 'nothing'} for --changed`, () => {
      expect(readCheckOptions(typed.split(' '), takenByNpm))
        .to.deep.equal({isChangedOnly: true, commit, eslintWords: ['--fix']});
    });
  }
});
