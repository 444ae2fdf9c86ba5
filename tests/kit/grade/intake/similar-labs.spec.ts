/** An instructor's own lab may have a folder or a file whose name is near another lab's. */
import {expect} from 'chai';
import {withLabNames} from '../../../../harness/runner/submission/intake/lab-names';

const LAB_FILES = new Set([
  'log.ts', 'paxos/acceptor.ts', 'paxos-2/acceptor.ts', 'journal/log-2.ts',
]);

function takenAs(name: string): string {
  const item = {name, bytes: 1, read: () => Promise.resolve(Buffer.from(''))};
  return withLabNames([item], LAB_FILES, () => false).items[0]!.name;
}

describe('labs with similar names', () => {
  for (const file of LAB_FILES) {
    it(`leave ${file} as it is`, () => {
      expect(takenAs(`skeleton/${file}`)).to.equal(`skeleton/${file}`);
    });
  }

  it('take a near name for the file of the lab in whose folder it lies', () => {
    expect(takenAs('log (1).ts')).to.equal('log.ts');
    expect(takenAs('journal/log-2 (1).ts')).to.equal('journal/log-2.ts');
  });

  it('do not guess which of two labs a near folder means', () => {
    expect(takenAs('Paxos (1)/acceptor.ts')).to.equal('Paxos (1)/acceptor.ts');
  });
});
