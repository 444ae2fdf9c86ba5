/** A student's slip has the same result in this process as in the grader's. */
import {expect} from 'chai';
import {NotWrittenFault} from '../../../harness/scenario/errors/fault-watch';
import {LabFailure} from '../../../harness/world/lab-failure';
import {StudentBoxes} from './student-boxes';
import {Hosts} from './three-hosts';

const SLIPS = `
  import {todo} from '#raft';
  export const leaveTodo = (context, ...values) => todo(...values);
  export const report = (context, method, ...values) => context[method](...values);
  export const rotate = ({servers}) => { servers.push(servers.shift()); return servers; };
  export const listServers = ({servers}) => servers;
  export const sendTo = (context, to) => context.send(to, 'hello');
  export const load = (context, module) => context.loadAgain(module);
  export const breakContract = () => {
    const culprit = {module: '#solution/student', function: 'breakContract'};
    throw Object.assign(new Error('sent ' + 'x'.repeat(20_000)), {name: 'ContractError', culprit});
  };
`;

async function failureOf(call: Promise<unknown>): Promise<LabFailure['parts']> {
  const error = await call.catch((thrown: unknown) => thrown);
  expect(error).to.be.instanceOf(LabFailure);
  return (error as LabFailure).parts;
}

describe('a running box', () => {
  const hosts = new Hosts();
  after(() => hosts.close());

  for (const host of [hosts.inProcess, hosts.process]) {
    describe(`in the host ${host.name}`, () => {
      const boxes = () => new StudentBoxes({host, id: 'slips', text: SLIPS, servers: 3});

      it('has a list of the servers that no other box or life shares', async () => {
        const world = boxes();
        expect(await world.call('S1', 'rotate')).to.deep.equal(['S2', 'S3', 'S1']);
        await world.restart('S1');

        expect(await world.call('S1', 'listServers')).to.deep.equal(['S1', 'S2', 'S3']);
        expect(await world.call('S2', 'listServers')).to.deep.equal(['S1', 'S2', 'S3']);
      });

      it('breaks a rule, and keeps its process, if a receiver is not a string', async () => {
        for (const values of [[], [2], [['S2']]]) {
          const {rule} = await failureOf(boxes().call('S1', 'sendTo', ...values));
          expect(rule).to.equal('sends-to-known-servers');
        }
      });

      it('is not written, whatever the arguments of its todo are', async () => {
        const cases = [
          [['termAt', 3], {lab: 0, functionName: 'termAt'}],
          [[1, 5], {lab: 1, functionName: '?'}],
          [[1.5, 'termAt'], {lab: 0, functionName: 'termAt'}],
        ] as const;
        for (const [values, missing] of cases) {
          const error = await boxes().call('S1', 'leaveTodo', ...values)
            .catch((thrown: unknown) => thrown);
          expect(error).to.be.instanceOf(NotWrittenFault);
          expect((error as NotWrittenFault).missing).to.include(missing);
        }
      });

      it('breaks a rule, and keeps its process, if an index or term is out of range', async () => {
        const calls = [
          ['apply', 2e9, 1, 'x'], ['apply', 1, 1e20, 'x'], ['restore', 2e9, 'x'],
          ['changed', {}, {from: 0, entries: []}], ['changed', {}, {from: 2e9, entries: []}],
        ];
        for (const call of calls) {
          const {rule, claim} = await failureOf(boxes().call('S1', 'report', ...call));
          expect(rule).to.equal('keeps-the-contract');
          expect(claim).to.include('out of range');
        }
      });

      it('names a missing file that it is to load again', async () => {
        const {rule, claim} = await failureOf(boxes().call('S1', 'load', '#solution/kv-server'));
        expect(rule).to.equal('files-are-there');
        expect(claim).to.include('skeleton/kv-server.ts');
      });

      it('breaks a rule, and keeps its process, if the fault quotes a large value', async () => {
        expect(await failureOf(boxes().call('S1', 'breakContract')))
          .to.include({rule: 'keeps-the-contract', cause: 'fault'});
      });
    });
  }
});
