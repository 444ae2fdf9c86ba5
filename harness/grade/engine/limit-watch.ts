/**
 * Notes when a limit of time or memory had a part in what was found: elsewhere it might not have.
 *
 * Read next: run-tasks.ts, which marks findings by it; ../verdicts/known-verdicts.ts, which keeps
 * none of these.
 */
import {HostDied} from '../../host/box';
import type {BatchEffects, BoxInput, Host} from '../../host/box';
import {isTimeout} from '../../scenario/errors/loops';
import type {AskingHost} from '../../scenario/served-tests';

type MaybeAsking = Host & Partial<Pick<AskingHost, 'interject'>>;

export class LimitWatch {
  /** How often a process was ended or gave up, or the clock has stopped a box. */
  count = 0;

  /** The same host, watched. */
  over(host: MaybeAsking): AskingHost {
    return new WatchedHost(host, {
      noteEffects: effects => {
        if (effects.some(ofInput => ofInput.some(isTimeout))) this.count++;
      },
      noteDeath: () => { this.count++; },
    });
  }
}

interface HostWatcher {
  noteEffects(effects: BatchEffects): void;
  noteDeath(): void;
}

class WatchedHost implements AskingHost {
  readonly name: AskingHost['name'];

  constructor(private readonly host: MaybeAsking, private readonly watcher: HostWatcher) {
    this.name = host.name;
  }

  newBox(): number {
    return this.host.newBox();
  }

  async step(batch: readonly BoxInput[], expected?: BatchEffects): Promise<BatchEffects> {
    try {
      const effects = await this.host.step(batch, expected);
      this.watcher.noteEffects(effects);
      return effects;
    } catch (error) {
      if (error instanceof HostDied) this.watcher.noteDeath();
      throw error;
    }
  }

  drop(box: number): void {
    this.host.drop(box);
  }

  close(): Promise<void> {
    return this.host.close();
  }

  interject(line: string): Promise<string> {
    if (this.host.interject === undefined) throw new Error('this host was not to be asked');
    return this.host.interject(line);
  }
}
