/** Some of the public targets, in a cluster that has already had work to do. */
import {scenario} from '../../../harness/protocols/own-raft';
import {hiddenLab, section} from '../../../harness/scenario';
import {COMMANDS, TARGET_OPTIONS, expectTarget} from '../../12-own-raft/targets';
import {TARGETS} from '../../12-own-raft/target-table';
import {give, numbered} from '../../12-own-raft/story-verbs';

/** These figures depend neither on random timeouts nor on the digits of an index. */
const REPEATED = ['idle', 'commit', 'messages-one-by-one', 'messages-stream'];

hiddenLab('12e', 'own-targets', () => {
  section('targets', 'longer logs', () => {
    for (const target of TARGETS.filter(({name}) => REPEATED.includes(name))) {
      scenario(`at most ${target.most} ${target.unit} for ${target.because}, with a long log`, {
        ...TARGET_OPTIONS, points: 1, name: `long-log-${target.name}`, about: ['meets-the-target'],
      }, async scene => {
        const {cluster} = scene;
        const index = await give(scene, await cluster.checkOneLeader(), numbered('old', COMMANDS));
        await cluster.wait(index, {servers: cluster.servers.length});

        await expectTarget(scene, target);
      });
    }
  });
});
