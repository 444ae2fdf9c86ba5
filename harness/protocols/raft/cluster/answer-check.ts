/**
 * Whether a server answers an operation with an outcome such an operation can have, and each client
 * has a clientId of its own.
 *
 * It is looked at on the way to the client, so that nobody blames the client for it. A late copy of
 * an earlier request may be answered with anything: nobody waits for that.
 * Paper: §8.
 * Read next: raft/given/service-contract.ts, what may come of each operation.
 */
import type {WireText} from '../../../host/box';
import {ruleBrokenByRequest} from '../../../raft/given/client-contract';
import {OUTCOMES, ruleBrokenByResults} from '../../../raft/given/service-contract';
import type {KvMessage, KvRequest} from '../../../raft/kv-messages';
import {patternOf} from '../../../world/broken-rule';
import {EVERY_RULE, LabFailure} from '../../../world/lab-failure';
import {refuseBox} from './read-effects';

export class AnswerCheck {
  /** What each client has asked for last. */
  private readonly asked = new Map<string, KvRequest>();
  /** The first client to use each clientId. */
  private readonly owners = new Map<string, string>();

  constructor(
    private readonly clients: readonly string[], private readonly servers: readonly string[],
    private readonly now: () => number, private readonly isChecked = EVERY_RULE,
  ) {}

  /** A message has left a box. @throws LabFailure 'contract' */
  observe(from: string, to: string, text: WireText): void {
    const isRequest = this.clients.includes(from);
    if (!isRequest && !this.clients.includes(to)) return;
    const message = JSON.parse(text) as KvMessage;
    const rule = isRequest
      ? ruleBrokenByRequest(message) : ruleBrokenByResults(message, this.servers);
    if (rule !== undefined) {
      refuseBox({id: from, atMs: this.now()}, {did: `sent ${to}`, what: message, rule});
    }
    if (message.type === 'KvRequest') {
      this.expectOwnId(from, message);
      this.asked.set(from, message);
    } else {
      this.expectFitting(from, to, message);
    }
  }

  /** Two clients with one clientId get each other's answers, and the server seems to be wrong. */
  private expectOwnId(client: string, {clientId}: KvRequest): void {
    const owner = this.owners.get(clientId);
    if (owner === undefined) this.owners.set(clientId, client);
    if (owner === undefined || owner === client) return;
    const shown = JSON.stringify(clientId);
    throw new LabFailure({
      kind: 'contract', rule: 'own-client-id',
      form: patternOf(shown), instance: `${client} ${owner}`,
      claim: `${client} and ${owner} both have the clientId ${shown} — each client needs its own.`,
      facts: [{who: client, what: `asked as ${shown}`, atMs: this.now()}],
      why: {
        source: '§8',
        text: 'Servers use clientId and serial to recognise a request that they have already ' +
          'answered. Two clients with one clientId get each other\'s outcomes.',
      },
    });
  }

  private expectFitting(
    from: string, to: string, results: KvMessage & {readonly type: 'KvResults'},
  ): void {
    const request = this.asked.get(to);
    if (!results.ok || request === undefined) return;
    if (results.clientId !== request.clientId || results.serial !== request.serial) return;
    const {op} = request.operation;
    if (OUTCOMES[op].accepts(results.outcome)) return;
    if (!this.isChecked('answers-with-a-fitting-outcome', op)) return;
    const {type, ...told} = results;
    throw new LabFailure({
      kind: 'contract', rule: 'answers-with-a-fitting-outcome', instance: to,
      form: patternOf(`${op} ${JSON.stringify(results.outcome)}`),
      claim: `${from} answered ${to}'s ${op} with ${JSON.stringify(results.outcome)} — the ` +
        `outcome must be ${OUTCOMES[op].rule}.`,
      facts: [{who: from, what: `answered ${JSON.stringify(told)}`, atMs: this.now()}],
      why: {
        source: '§8',
        text: 'Either the outcome has the wrong type (see harness/raft/kv-messages.ts), or it ' +
          'belongs to another operation.',
      },
    });
  }
}
