/**
 * What tokens bring back: a run of a complete submission, or of one with a mistake laid over it.
 *
 * Read next: tokens.long.spec.ts; make/tokens.ts, which asks an earlier release.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Subject} from '../../../harness/scenario/subject';
import type {Edit} from '../mutants/mutant';

export interface KeptRun {
  readonly token: string;
  /** What is broken in the submission, if anything is. */
  readonly mistake?: Mistake;
  readonly outcome: KeptOutcome;
}

export interface Mistake {
  readonly file: string;
  readonly edits: readonly Edit[];
}

/** All but the words: these may become better ones. */
export interface KeptOutcome {
  readonly verdict: string;
  /** Of the failure: 'safety'. */
  readonly kind?: string;
  readonly virtualMs: number;
  readonly messages: number;
}

/** Runs tokens by the program of a kit, in this process. */
export class Replayer {
  private readonly changed = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-replayed-'));
  private readonly host;
  /** The kit makes its import tables once for each subject. */
  private readonly subjectsByMistake = new Map<Mistake | undefined, Subject>();

  constructor(private readonly kit: string, private readonly submission: () => string) {
    const {InProcessHost} = this.load<typeof import('../../../harness/host/in-process-host')>(
      'host/in-process-host');
    // Releases up to 0.13.0 have no folder limits/.
    const limits = fs.existsSync(path.join(kit, 'harness/host/limits')) ? 'host/limits' : 'host';
    const {Watchdog} =
      this.load<typeof import('../../../harness/host/limits/watchdog')>(`${limits}/watchdog`);
    this.host = new InProcessHost({watchdog: Watchdog.start()});
  }

  /** A module of the kit's harness. */
  load<Loaded>(name: string): Loaded {
    return require(path.join(this.kit, 'harness', name)) as Loaded;
  }

  async replay(text: string, mistake?: Mistake): Promise<KeptOutcome> {
    const {readToken} = this.load<typeof import('../../../harness/scenario/token')>(
      'scenario/token');
    const {registry} = this.load<typeof import('../../../harness/scenario/registry')>(
      'scenario/registry');
    const {findLab} = this.load<typeof import('../../../harness/scenario/labs')>('scenario/labs');
    const {runSeed} = this.load<typeof import('../../../harness/scenario/run')>('scenario/run');
    const token = readToken(text);
    if (token === undefined) throw new Error(`${text} is no token any more`);
    const {outcome: {verdict, failure, virtualMs, messages}} = await runSeed(
      registry.find(findLab(String(token.lab)), token.name),
      {subject: this.subjectWith(mistake), host: this.host, seed: token.seed, off: token.off});
    const kind = failure === undefined ? {} : {kind: failure.parts.kind};
    return {verdict, ...kind, virtualMs, messages};
  }

  /** Compiles the files with these mistakes together, which takes hardly longer than one. */
  compileMistakes(mistakes: readonly Mistake[]): void {
    const {compileAhead} = this.load<typeof import('../../../harness/host/register.js')>(
      'host/register.js');
    compileAhead(mistakes.map(mistake => this.subjectWith(mistake).overlay![mistake.file]!));
  }

  async close(): Promise<void> {
    await this.host.close();
    fs.rmSync(this.changed, {recursive: true, force: true});
  }

  private subjectWith(mistake?: Mistake): Subject {
    return this.subjectsByMistake.getOrInsertComputed(mistake, () => this.makeSubject(mistake));
  }

  private makeSubject(mistake?: Mistake): Subject {
    // An outcome keeps no words, so the diagnosis need not parse the code for a cause.
    const subject = {name: 'skeleton', folder: this.submission(), isUnreadable: true};
    if (mistake === undefined) return subject;
    return {...subject, overlay: {[mistake.file]: this.writeMistake(mistake)}};
  }

  /** Returns the path of the changed file. */
  private writeMistake(mistake: Mistake): string {
    let text = fs.readFileSync(path.join(this.submission(), mistake.file), 'utf8');
    for (const {find, replace} of mistake.edits) text = text.replace(find, () => replace);
    const file = path.join(fs.mkdtempSync(path.join(this.changed, 'one-')), mistake.file);
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, text);
    return file;
  }
}
