/**
 * Records the statements of several files in the order in which they run, for chosen inputs.
 *
 * Promises: it never ends a run. An input that runs too many statements keeps its first ones.
 * Read next: feedback/diagnosis/values/value-recorder.ts; step-lines.ts.
 */
import {tracedCodeOf} from '../../../feedback/diagnosis/values/recorded-run';
import {ValueRecorder} from '../../../feedback/diagnosis/values/value-recorder';
import type {RanStatement} from '../../../feedback/diagnosis/values/value-recorder';
import type {Input, ModuleSource} from '../../../host/box';
import type {Patch} from '../../../host/loading/module-loader';

const STATEMENTS_PER_INPUT_MAX = 5_000;

export interface LoggedStatement {
  readonly file: string;
  readonly ran: RanStatement;
  /** Its input had this many effects before it began. */
  readonly effectsBefore: number;
}

type OpenStatement = ReturnType<ValueRecorder['begin']>;

export class StatementLog {
  private readonly recorders: ValueRecorder[] = [];
  private readonly statementsByInput = new WeakMap<Input, LoggedStatement[]>();
  private current: LoggedStatement[] | undefined;

  constructor(private readonly countEffects: () => number) {}

  patchesFor(sources: readonly ModuleSource[]): readonly Patch[] {
    return sources.flatMap(source => {
      try {
        return [this.patchFor(source)];
      } catch {
        // The file does not compile, so none of its lines can run.
        return [];
      }
    });
  }

  record(input: Input): void {
    for (const recorder of this.recorders) recorder.nextInput();
    this.current = [];
    this.statementsByInput.set(input, this.current);
  }

  pause(): void {
    this.current = undefined;
  }

  ranIn(input: Input): readonly LoggedStatement[] {
    return this.statementsByInput.get(input) ?? [];
  }

  private patchFor(source: ModuleSource): Patch {
    const code = tracedCodeOf(source);
    const recorder = new ValueRecorder(code, Infinity);
    this.recorders.push(recorder);
    const probes = {
      newCall: (): number => recorder.newCall(),
      begin: (number: number): OpenStatement | undefined => {
        if (this.current?.length === STATEMENTS_PER_INPUT_MAX) this.pause();
        if (this.current === undefined) return undefined;
        const open = recorder.begin(number);
        const effectsBefore = this.countEffects();
        this.current.push({file: source.shownAs, ran: open.ran, effectsBefore});
        return open;
      },
      see: (number: number, value: unknown): unknown =>
        (this.current === undefined ? value : recorder.see(number, value)),
      end: (open: OpenStatement | undefined, value: unknown): unknown =>
        (open === undefined ? value : recorder.end(open, value)),
    };
    return {...code.tracedFile, probes};
  }
}
