/**
 * The verbs of the tests of Paxos: servers are asked to propose, and learn what is chosen.
 *
 * Read next: cluster/boxes.ts, for the verbs that all protocols have.
 */
import {Boxes} from '../../cluster/boxes';
import type {PaxosMessage} from '../../guests/paxos/contract';
import {valueInWords} from '../../guests/paxos/reports';
import type {BoxId} from '../../host/box';
import {LabFailure} from '../../world/lab-failure';
import type {Fact} from '../../world/lab-failure';
import type {World} from '../../world/world';
import {Steps} from './missing-step';
import type {MissingStep} from './missing-step';
import {notation} from './notation';
import {ServerViews} from './server-views';

const BALLOTS_MOST = 4;

export interface Sent {
  readonly from: BoxId;
  readonly to: BoxId;
  readonly message: PaxosMessage;
}

export class PaxosCluster extends Boxes<PaxosMessage> {
  readonly views: ServerViews;
  /** All that was sent so far, oldest first. */
  readonly sent: Sent[] = [];
  private readonly steps: Steps;
  private slowMs = 0;

  constructor(
    world: World, servers: readonly BoxId[], private readonly played: readonly BoxId[],
    retries = false,
  ) {
    super(world, servers);
    this.steps = new Steps(servers, retries);
    world.observe(this.steps);
    this.views = new ServerViews(servers, played, () => world.nowMs);
    world.observe({effect: (from, effect) => {
      if (effect.kind !== 'send') return;
      this.sent.push({from, to: effect.to, message: JSON.parse(effect.message) as PaxosMessage});
    }});
  }

  override async boot(): Promise<void> {
    for (const server of this.others(...this.played)) this.world.boot(server);
    await this.now();
  }

  isRunning(server: BoxId): boolean {
    return this.isUp(server);
  }

  whatAllDid(): readonly Fact[] {
    const {slowMs} = this;
    const network = {who: 'network', what: `an Accept is on its way for ${slowMs}ms longer`};
    const {missing} = this;
    return [
      ...missing === undefined ? [] : [{who: missing.who, what: missing.what}],
      ...this.views.whatAllDid(), ...slowMs === 0 ? [] : [network],
    ];
  }

  protected override get suspects(): readonly string[] {
    return (this.missing?.functions ?? []).map(name => `paxos/paxos.${name}`);
  }

  /** Places where a failure about a proposer's Accept leads to. */
  functionsBeforeAccept(proposer: BoxId): readonly string[] {
    return this.steps.functionsBeforeAccept(proposer).map(name => `paxos/paxos.${name}`);
  }

  private get missing(): MissingStep | undefined {
    return this.steps.missing(this.connected.filter(id => this.views.learnedBy(id) === null));
  }

  /** A client asks a server to propose a value: it starts a ballot. Asked again, the next one. */
  async propose(server: BoxId, value: string): Promise<void> {
    this.world.act(`${server} is asked to propose ${valueInWords(value)}`, {
      kind: 'propose', boxes: [server], value,
    });
    this.world.call(server, 'propose', {value});
    await this.now();
  }

  /** The same until the server has learned a value: the second ballot knows of the refusals. */
  async insist(server: BoxId, value: string): Promise<void> {
    for (let ballot = 1; ballot <= BALLOTS_MOST; ballot++) {
      await this.propose(server, value);
      await this.deliver();
      if (this.views.learnedBy(server) !== null) return;
    }
    const {missing, suspects} = this;
    const reason = missing === undefined ? 'nobody else proposes, and all messages arrive'
      : `${missing.who} ${missing.what}`;
    throw new LabFailure({
      kind: 'contract', rule: 'ballots-come-to-a-value',
      claim: `${server} learned nothing in ${BALLOTS_MOST} ballots — ${reason}.`,
      facts: this.views.whatAllDid(),
      ...suspects.length === 0 ? {} : {functions: suspects},
    });
  }

  /** The test speaks for a server that is played. Returns what it is answered at once. */
  async say(from: BoxId, to: BoxId, message: PaxosMessage): Promise<readonly PaxosMessage[]> {
    this.world.act(`${from} sends ${to}: ${notation.message({...message}, from)}`, {
      kind: 'say', boxes: [from, to], message,
    });
    const before = this.sent.length;
    this.world.deliver(from, to, JSON.stringify(message));
    await this.now();
    return this.sent.slice(before).filter(sent => sent.from === to && sent.to === from)
      .map(sent => sent.message);
  }

  /** From now on every Accept is so much longer on its way, since a value may be large. */
  slowAccepts(delayMs: number): void {
    this.world.act(`an Accept is on its way for ${delayMs}ms longer`, {
      kind: 'slow accepts', delayMs,
    });
    this.slowMs = delayMs;
    this.world.network.slownessMs = text =>
      (Object(JSON.parse(text)) as PaxosMessage).type === 'Accept' ? delayMs : 0;
  }

  /** Lets time pass until these servers know which value is chosen. @throws LabFailure */
  async expectAgreement(
    {by = this.connected, withinMs = 100}: Expected = {},
  ): Promise<string> {
    await this.runUntil(() => by.every(server => this.views.learnedBy(server) !== null),
      {withinMs, what: `value learned by ${by.join(', ')}`});
    // That they have learned the same is looked at after every event.
    return this.views.learnedBy(by[0] ?? '') ?? '';
  }

  /**
   * The same, where the test has prepared a certain value. Another value is no breach of agreement,
   * because paxos-rules.ts would have reported that first. @throws LabFailure
   */
  async expectLearned(value: string, expected: Expected = {}): Promise<void> {
    const found = await this.expectAgreement(expected);
    if (found === value) return;
    throw new LabFailure({
      kind: 'contract', rule: 'same-value-is-learned', form: 'unprepared',
      compared: {actual: found, expected: value},
      claim: `The servers agree on "${found}" — in this test, the ballot for "${value}" should ` +
        'have got far enough to decide the value.',
      facts: this.whatAllDid(),
      why: {
        source: 'agreement',
        text: 'No two values were chosen. But a ballot got less far than the network allowed.',
      },
      hint: `Follow the first ballot for "${value}". Which message did a server refuse or ignore?`,
    });
  }

  /**
   * No server has learned anything. If one has, its value is rightly chosen, because paxos-rules.ts
   * would have reported any other first. @throws LabFailure
   */
  expectNothingLearned(because: string): void {
    const hasty = this.servers.find(server => this.views.learnedBy(server) !== null);
    if (hasty === undefined) return;
    throw new LabFailure({
      kind: 'contract', rule: 'learns-no-value-too-early', form: 'unprepared',
      claim: `${hasty} learned "${this.views.learnedBy(hasty)}", which a majority has accepted — ` +
        `the test expects no value yet, because it assumes that ${because}.`,
      why: {
        source: 'the acceptor',
        text: 'That value is safe. But a later ballot should have stopped the earlier one, and ' +
          'a proposer that cannot do so cannot take over from one that has crashed.',
      },
      hint: 'Did the later ballot send its Prepare, and did each acceptor that got it promise?',
    });
  }
}

interface Expected {
  /** All that are within reach, if absent. */
  readonly by?: readonly BoxId[];
  readonly withinMs?: number;
}
