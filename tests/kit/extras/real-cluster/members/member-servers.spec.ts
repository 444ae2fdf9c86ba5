/** The command knows who votes in lab 13, and refuses what cannot run. */
import {expect} from 'chai';
import path from 'node:path';
import {root} from '../../../../../harness/host/register.js';
import {killable} from '../../../../../harness/extras/real-cluster/fault-injector';
import {chooseLab} from '../../../../../harness/extras/real-cluster/lab-choice';
import {
  prepareMemberServers,
} from '../../../../../harness/extras/real-cluster/members/member-servers';
import {StatusLines} from '../../../../../harness/extras/real-cluster/status-lines';
import {findSubject} from '../../../../../harness/scenario/subject';
import {WrongUse} from '../../../../../harness/system/wrong-use';
import {down, leading, serverView, T0_MS} from '../server-view';

describe('the real cluster of lab 13', () => {
  const members = {voters: ['S1', 'S3', 'S4'], learners: ['S5'], index: 9};
  const outdated = {voters: ['S1', 'S2', 'S3'], learners: [], index: 0};
  const servers = [
    leading(1, {members}), serverView(2, {status: {members: outdated}}),
    serverView(3), serverView(4), serverView(5),
  ];

  it('shows the members as the leader knows them', () => {
    const table = new StatusLines({write: () => true}, () => servers, false, () => T0_MS).table();
    expect(table.map(line => line.split(' ').at(-1)))
      .to.deep.equal(['member', 'voter', 'spare', 'voter', 'voter', 'learner']);
  });

  it('kills only voters, and keeps a majority of them', () => {
    expect(killable(servers.with(1, down(2)), T0_MS)).to.deep.equal(['S1', 'S3', 'S4']);
    expect(killable(servers.with(2, down(3)), T0_MS)).to.deep.equal([]);
  });

  it('kills neither of two voters', () => {
    const two = leading(1, {members: {...members, voters: ['S1', 'S3']}});
    expect(killable(servers.with(0, two), T0_MS)).to.deep.equal([]);
  });

  const unwritten = [{file: 'members/transfer.ts', lab: 13}, {file: 'driver.ts', lab: 7}];
  for (const {file, lab} of unwritten) {
    it(`names an unwritten function of ${file}`, () => {
      const overlay = {[file]: path.join(root, 'skeleton', file)};
      expect(() => prepareMemberServers({...findSubject('reference'), overlay})).to.throw(
        WrongUse, new RegExp(`${file}: [\\w.]+\\(\\) is not written yet \\(lab ${lab}\\)$`));
    });
  }

  it('refuses --program and --groups', () => {
    const flags = {lab: '13', program: undefined, groups: undefined};
    expect(() => chooseLab({...flags, program: 'x'})).to.throw(WrongUse, '--program');
    expect(() => chooseLab({...flags, groups: 2})).to.throw(WrongUse, '--groups');
  });
});
