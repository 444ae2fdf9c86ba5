/** Only an explicit request lets students' code run unconfined. */
import {expect} from 'chai';
import {sandboxAsked} from '../../../../harness/gradebook/commands/sandbox-options';
import type {SandboxFlags} from '../../../../harness/gradebook/commands/sandbox-options';

const CASES: readonly {flags: SandboxFlags; isAsked: boolean}[] = [
  {isAsked: false, flags: {}},
  {isAsked: false, flags: {sandboxAtMost: '2'}},
  {isAsked: false, flags: {sandboxDeno: true}},
  {isAsked: false, flags: {sandboxAtMost: '4', sandboxDeno: true}},
  {isAsked: false, flags: {sandboxAtMost: '3', requireSandbox: true}},
  // An autograder's settings may allow what the command line forbids.
  {isAsked: false, flags: {allowUnconfined: true, requireSandbox: true}},
  {isAsked: true, flags: {allowUnconfined: true}},
  {isAsked: true, flags: {allowUnconfined: true, sandboxDeno: true}},
  {isAsked: true, flags: {sandboxAtMost: '3'}},
  {isAsked: true, flags: {sandboxAtMost: '4'}},
];

describe('unconfined code', () => {
  for (const {flags, isAsked} of CASES) {
    it(`is ${isAsked ? 'allowed' : 'forbidden'} by ${JSON.stringify(flags)}`, () => {
      expect(sandboxAsked(flags).require).to.equal(!isAsked);
    });
  }
});
