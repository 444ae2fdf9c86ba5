/**
 * What each Paxos server has told of its state, for tests that wait and for failures that draw it.
 *
 * Read next: paxos-cluster.ts.
 */
import {valueInWords} from '../../guests/paxos/reports';
import type {BoxId, Effect, Input} from '../../host/box';
import {counted} from '../../world/text-layout';
import type {ServerRow} from '../../scenario/outcome';
import type {Fact} from '../../world/lab-failure';
import type {Observer} from '../../world/observer';

/** As `changed` tells them: a proposal is '4:tea'. */
interface Told {
  readonly promised?: number;
  readonly accepted?: string | null;
  readonly ballot?: number;
  readonly value?: string | null;
  readonly learned?: string | null;
}

interface View {
  role: 'not started' | 'up' | 'crashed' | 'played by the test';
  told: Told;
  /** Ballots that it has started, in all its lives. */
  ballots: number;
  /** When it started the latest, and how long the one before had. */
  startedAtMs: number;
  lastedMs: number;
}

export class ServerViews implements Observer {
  private readonly views: ReadonlyMap<BoxId, View>;

  constructor(
    servers: readonly BoxId[], played: readonly BoxId[], private readonly now: () => number,
  ) {
    this.views = new Map(servers.map(id => [id, {
      role: played.includes(id) ? 'played by the test' : 'not started', told: {}, ballots: 0,
      startedAtMs: 0, lastedMs: 0,
    }]));
  }

  input(box: BoxId, input: Input): void {
    const view = this.views.get(box);
    if (view !== undefined && input.kind === 'boot') Object.assign(view, {role: 'up', told: {}});
  }

  effect(box: BoxId, effect: Effect): void {
    const view = this.views.get(box);
    if (view === undefined || effect.kind !== 'changed') return;
    const changes = JSON.parse(effect.fields) as Told;
    if ((changes.ballot ?? 0) > 0) {
      view.ballots++;
      view.lastedMs = this.now() - view.startedAtMs;
      view.startedAtMs = this.now();
    }
    view.told = {...view.told, ...changes};
  }

  crashed(box: BoxId): void {
    const view = this.views.get(box);
    if (view !== undefined) view.role = 'crashed';
  }

  learnedBy(server: BoxId): string | null {
    return this.views.get(server)?.told.learned ?? null;
  }

  rows(): readonly ServerRow[] {
    return [...this.views].map(([id, {role, told}]) => ({
      id, role, cells: role !== 'up' ? {} : {
        promised: told.promised ?? 0, accepted: told.accepted ?? null,
        ballot: told.ballot ?? 0, value: valueCell(told.value), learned: valueCell(told.learned),
      },
    }));
  }

  whatAllDid(): readonly Fact[] {
    return [...this.views].filter(([, {role}]) => role !== 'played by the test')
      .map(([who, {role, told: {learned = null}, ballots, lastedMs}]) => ({
        who, what: [
          ...role === 'up' ? [] : [role], `started ${counted(ballots, 'ballot')}`,
          ...ballots > 1 ? [`the previous one had ${lastedMs}ms`] : [],
          learned === null ? 'learned nothing' : `learned "${learned}"`,
        ].join(', '),
      }));
  }
}

function valueCell(value: string | null = null): string | null {
  return value === null ? null : valueInWords(value);
}
