/** Mistakes in createEndpoint of network.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'network.ts', {
  'creates-strangers': {
    mistake: 'creates endpoints for servers that do not exist',
    harms: 'nothing',
    edits: [
      [`
    this.requireServer(server);
    const endpoint`, '    const endpoint'],
    ],
    caughtBy: ['refused-1'],
    says: /The call createEndpoint\("S9"\) was accepted/,
  },
  'returns-the-old-endpoint': {
    mistake: 'creates an endpoint once, and returns it again after a restart',
    harms: 'data',
    edits: [
      ['    const endpoint = new RaftEndpoint(server, this);',
       '    const endpoint = this.endpoints.get(server) ?? new RaftEndpoint(server, this);'],
    ],
    caughtBy: ['restart', 'replaced-endpoint'],
    says: /S2 received "from the dead" from S1|S2 received "waiting" from S1/,
  },
  'restart-heals': {
    mistake: 'a restart mends the links of a server',
    harms: 'progress',
    edits: [
      ['    this.endpoints.set(server, endpoint);', `
    this.endpoints.set(server, endpoint);
    this.cutFrom.delete(server);
    for (const unreached of this.cutFrom.values()) unreached.delete(server);`],
    ],
    caughtBy: ['restart-keeps-cuts'],
    says: /S1 reached S1, S2, S3/,
  },
  'restart-keeps-what-waits': {
    mistake: 'a new endpoint takes over what waited at the old one',
    harms: 'progress',
    edits: [
      ['    this.endpoints.set(server, endpoint);', `
    endpoint.arrived.push(...this.endpoints.get(server)?.arrived ?? []);
    this.endpoints.set(server, endpoint);`],
    ],
    caughtBy: ['restart'],
    says: /S2 received "waiting" from S1/,
  },
});
