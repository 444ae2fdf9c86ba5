/**
 * The rig of one run: a world, the servers of a scenario, and all that watches them.
 *
 * Promises: run.ts knows a run by this class alone. What is special about the servers is known to
 * their protocol, which sets the stage.
 * Read next: open-world.ts; protocol.ts.
 */
import {DEALT_VALUES, VALUES_TO_COPY} from '../guests/awkward-values';
import {readActs} from '../protocols';
import type {Json} from '../raft/messages';
import {CrashPoints, repeatedBy} from '../search/crash-points';
import type {StoryPlayer} from './stories/play-story';
import {Chance} from '../world/chance';
import type {Fact, FailureParts} from '../world/lab-failure';
import type {Conditions} from '../world/network';
import {showsTable} from '../world/notation';
import type {World} from '../world/world';
import {protocolOf} from './definition';
import type {AddedProgram, ScenarioDefinition, Scene} from './definition';
import type {FoundSchedule, ScheduleBounds, ScheduleSearch} from './reruns/every-schedule';
import {FaultWatch} from './errors/fault-watch';
import {checkMix, specsOf} from './mixed-cluster';
import {conditionsOf, freshWorld, openWorld} from './open-world';
import type {ServerRow} from './outcome';
import type {Stage} from './protocol';
import {registry} from './registry';
import type {RunOptions} from './run';
import {OBJECT, ScriptedObject} from './scripted-object';
import {StudentTests, TESTS_SEED, runsKnownOn} from './student-tests';
import {PROGRAMS, modulesOf} from './subject';
import type {Subject} from './subject';
import {Variation} from './variation';

/** These programs play thousands of inputs in one call, and weigh the memory that is left. */
const LONG_LIVES = new Set<AddedProgram>(['longLife', 'manyReads', 'manyConnections']);

export interface OtherRigs extends Pick<Scene, 'again'>, Pick<ScheduleSearch, 'tryOut'> {}

export class Rig {
  readonly world: World;
  /** Those the world began with. */
  readonly conditions: Conditions;
  /** What the body of the scenario is given. */
  readonly scene: Scene;
  /** Goals that were reached so far. */
  readonly reached = new Set<string>();
  readonly searches: FoundSchedule[] = [];
  hasLongLife = false;
  private readonly stage: Stage<object>;
  /** Of the stories that its body has played. */
  private player: StoryPlayer | undefined;

  /** @param others opens other rigs beside this one. */
  constructor(
    private readonly definition: ScenarioDefinition, run: RunOptions, others: OtherRigs,
  ) {
    const {options} = definition;
    const {run: seed, crashAt} = options.isRepeated === true
      ? repeatedBy(run.seed) : {run: run.seed, crashAt: 0};
    this.conditions = conditionsOf(options, seed);
    const world = this.world = openWorld(options, {...run, seed, conditions: this.conditions});
    // Only a broken rule is looked up, so most runs never load the table.
    world.isChecked = (rule, form) => run.subject.uncheckedRules?.includes(rule) !== true &&
      (require('./protection') as typeof import('./protection')).checksRule(definition, rule, form);
    const boxes = this.addObject(run);
    const stage = this.stage = this.setStage(run);
    checkMix(options, world.boxes);
    if (run.wholeTrace === true) this.keepRows();
    this.scene = {
      ...boxes, ...this.verbs(run), ownActs: stage.ownActs, isUntimed: stage.isUntimed,
      calls: protocolOf(options).calls?.map(({method}) => method),
      world, seed: run.seed, rows: () => stage.rows(),
      detailsOf: server => stage.detailsOf?.(server) ?? {},
      studentTests: studentTestsOf(run), chance: new Chance(seed, 'test'),
      variation: new Variation(options, seed, dealtValuesOf(run)),
      crashPoints: new CrashPoints(world, crashAt),
      story: lines => this.play(lines),
      allows: fault => !world.network.off.has(fault),
      isFullLength: run.fullLength === true,
      reached: goal => { this.reached.add(goal); },
      again: others.again,
      everySchedule: bounds => this.searchAll(bounds, run, others.tryOut),
    };
  }

  /** Boots what the scenario names. */
  async boot(): Promise<void> {
    if (this.definition.options.module !== undefined) this.world.boot(OBJECT);
    await this.stage.boot();
  }

  /** Runs a scenario's body. A course's and a student's are watched for their mistakes. */
  playBody(body: ScenarioDefinition['body'], subject: Subject): Promise<void> {
    const {definition, scene, stage} = this;
    const isOfCourse = definition.courseFile !== undefined;
    if (!isOfCourse && registry.findOwnFile(definition) === undefined) return body(scene);
    const {UnawaitedWork} = require('./errors/unawaited-work') as
      typeof import('./errors/unawaited-work');
    const work = new UnawaitedWork(scene);
    if (isOfCourse) return work.play(body);
    const {OwnTestWatch} = require('./errors/own-test-watch') as
      typeof import('./errors/own-test-watch');
    const owners = Object.keys(stage.verbs);
    const options = {subject, owners, judge: stage.judgeOfTests?.()};
    return work.play(watched => new OwnTestWatch(watched, options).play(body));
  }

  /** The checks that look at a run when it is over. @throws LabFailure */
  async checkEnd(): Promise<void> {
    await this.world.run(this.world.nowMs);
    await this.stage.checkEnd?.();
  }

  /** Messages so far that ask for results. */
  get requests(): number {
    return this.stage.requests?.() ?? 0;
  }

  get remark(): string | undefined {
    return this.stage.remark ?? this.scene.studentTests.remark;
  }

  /** The servers as a failure draws them. */
  get servers(): readonly ServerRow[] {
    return this.stage.rows();
  }

  /** What each server has been doing, for a failure that has no other facts. */
  whatAllDid(): readonly Fact[] {
    return this.stage.whatAllDid();
  }

  /** A picture draws the table of servers where it draws no logs. */
  private keepRows(): void {
    const {world, stage} = this;
    if (!showsTable(world.trace.notation)) return;
    const {sampleRows} = require('./row-sampler') as typeof import('./row-sampler');
    sampleRows(world, () => stage.rows());
  }

  /** A failure with the place where its trouble began, if the protocol can tell. */
  withOrigin(parts: FailureParts): FailureParts {
    if (parts.kind === 'kit') return parts;
    const origin = this.stage.originOf?.(parts);
    return origin === undefined ? parts : {...parts, origin};
  }

  private async play(lines: string): Promise<void> {
    // Most scenarios play no story.
    const stories = require('./stories/play-story') as typeof import('./stories/play-story');
    this.player ??= new stories.StoryPlayer(this.scene);
    const {servers = 0} = this.definition.options;
    for (const act of readActs(lines, servers)) await this.player.play(act);
  }

  /** Plays what breaks a rule in this world, if there is such a thing. */
  private async searchAll(
    bounds: ScheduleBounds, run: RunOptions, tryOut: ScheduleSearch['tryOut'],
  ): Promise<void> {
    // Most scenarios search nothing.
    const {searchSchedules} = require('./reruns/every-schedule') as
      typeof import('./reruns/every-schedule');
    const {playStory} = require('./stories/play-story') as typeof import('./stories/play-story');
    const {definition, scene} = this;
    const {isChecked} = this.world;
    const found = run.searches?.[this.searches.length] ??
      await searchSchedules({definition, run, bounds, tryOut, isChecked});
    this.searches.push(found);
    const {acts, goals} = found;
    for (const goal of goals) this.reached.add(goal);
    if (acts !== undefined) await playStory(acts, scene);
  }

  private setStage(run: RunOptions): Stage<object> {
    const {seed, subject, isUnjudged = false} = run;
    const {world, definition: {lab, options}} = this;
    const protocol = protocolOf(options);
    world.trace.notation = protocol.notation;
    // Faults first: a box that stopped must not be judged by the protocol's rules.
    world.observe(new FaultWatch(() => world.nowMs, protocol.section ?? null));
    return protocol.setStage({
      world, seed, lab, isUnjudged, ...specsOf(this.definition, subject),
      dealtValues: dealtValuesOf(run),
      reached: goal => { this.reached.add(goal); },
    }, options);
  }

  /** The protocol's verbs, but for what does not happen in this run. */
  private verbs({sparing}: RunOptions): Pick<Scene, 'cluster' | 'clients'> {
    const {world, stage: {verbs, spared}} = this;
    const all = Object.entries(verbs).map(([name, one]: [string, object]) =>
      [name, sparing?.verbs(one, world, spared) ?? one]);
    return Object.fromEntries(all) as Pick<Scene, 'cluster' | 'clients'>;
  }

  /** The object of labs 1 and 2, and boxes that a test adds. */
  private addObject({subject, skipsLongLife}: RunOptions): Pick<Scene, 'object' | 'addBox'> {
    const {world, definition: {lab, options}} = this;
    const modules = modulesOf(subject, lab);
    if (options.module !== undefined) {
      world.add({id: OBJECT, program: PROGRAMS.scripted, modules}, [OBJECT]);
    }
    return {
      object: new ScriptedObject(world, modules),
      addBox: (program, id, group) => {
        if (LONG_LIVES.has(program)) {
          this.hasLongLife = true;
          if (skipsLongLife === true) throw new Error('this run is too long to be repeated');
        }
        // A long direct test makes much data inside its box.
        const isSmall = program === 'direct' && options.isLong !== true;
        const limit = isSmall && {fewTurns: 'direct test' as const};
        world.add({id, program: PROGRAMS[program], modules, ...limit}, group);
        if (group.length === 1) world.notice({kind: 'apart', box: id});
        if (program === 'silent') world.notice({kind: 'played', box: id});
        world.boot(id);
      },
    };
  }
}

function dealtValuesOf({dealsProtoKey}: RunOptions): readonly Json[] {
  return dealsProtoKey === true ? VALUES_TO_COPY : DEALT_VALUES;
}

function studentTestsOf(run: RunOptions): StudentTests {
  return new StudentTests(run.subject, {
    freshWorld: told => freshWorld({...run, seed: TESTS_SEED}, told), served: run.servedTests,
    // Whoever looks at every world is to see each of them.
    known: run.prepare === undefined ? runsKnownOn(run.host) : undefined,
  });
}
