/**
 * Shows recorded runs: a lecture, a demonstration, or the run of a test.
 *
 * Read next: feedback/picture/film.ts; player.ts, which can take the show over.
 */
import {Film} from '../../../feedback/picture/film';
import type {FilmFrame} from '../../../feedback/picture/film';
import type {ShownRun} from '../../../feedback/picture/packed-run';
import {splitCaption} from '../../../feedback/picture/panels';
import {diagramUpTo} from '../../../feedback/picture/time-diagram';
import {cursorAtTime} from '../../../feedback/picture/timeline';
import type {Safety} from '../../play/safety';
import {Commentator} from '../commentary/commentator';
import type {Commentary} from '../commentary/commentator';
import type {FigureData, FigureLook} from '../figure-data';
import {narrowToSpotlight, spotlightAt} from '../spotlight';
import {currentErrand} from './errand';
import {describeSafety} from './safety-line';
import type {Caption, Scene, Show} from './scene';

/** A visitor who is new to Raft needs longer for a caption than a lecture's audience. */
const NEWCOMER_PACE = 0.7;

export interface FilmRun extends ShownRun {
  /** A run of the model has its story, and can be taken over. */
  readonly story?: string;
  readonly chapter?: string;
  readonly rulesOff?: readonly string[];
  /** A run with this has a safety line. */
  readonly safetyByStop?: readonly Safety[];
}

export type FigureOptions = FigureLook & Pick<FigureData, 'notesByStep'>;

export interface FilmOptions {
  readonly title: string;
  readonly runs: readonly FilmRun[];
  /** A reload finds the film again by this name. */
  readonly name?: string;
  readonly isForNewcomers?: boolean;
  /** The picture shows only what the caption speaks of. */
  readonly hasSpotlight?: boolean;
  readonly figure?: FigureOptions | undefined;
  /** This replaces the last caption. */
  readonly closing?: string | undefined;
}

export class FilmShow extends Film implements Show {
  readonly title: string;
  private readonly commentatorsByRun = new Map<number, Commentator>();

  constructor(readonly options: FilmOptions) {
    super(options.runs, {pace: options.isForNewcomers === true ? NEWCOMER_PACE : 1});
    this.title = options.title;
  }

  /** Gives the story and the time from which the model can go on. */
  get moment(): {readonly story: string; readonly atMs: number} | undefined {
    const {shot, cursor} = this.frame;
    const {story} = this.options.runs[shot.run]!;
    return story === undefined ? undefined : {story, atMs: Math.floor(cursor.atMs)};
  }

  get scene(): Scene {
    const {frame} = this;
    const {shot, step, cursor} = frame;
    const text = `step ${step + 1} of ${this.shots.length}`;
    const scene = {
      timeline: shot.timeline,
      cursor,
      isLive: false,
      caption: this.makeCaption(frame),
      slider: {min: 0, max: this.shots.length - 1, value: this.position, text},
      rulesOff: this.options.runs[shot.run]!.rulesOff ?? [],
    };
    const {figure, hasSpotlight} = this.options;
    if (figure !== undefined) return this.withNotes(scene, frame, figure);
    if (hasSpotlight === true) return this.withSpotlight(scene, frame);
    return this.withSafety(scene, frame);
  }

  seek(position: number): void {
    this.goToStep(position);
  }

  end(): void {
    this.halt();
  }

  private makeCaption({shot, isMoving}: FilmFrame): Caption {
    const {closing, runs} = this.options;
    const text = this.hasEnded ? closing ?? shot.caption : shot.caption;
    const {chapter = '', stops} = runs[shot.run]!;
    const [headline, rest] = stops === undefined ? [text, ''] : splitCaption(text);
    return {chapter, headline, rest, isMoving};
  }

  private withNotes(scene: Scene, frame: FilmFrame, figure: FigureOptions): Scene {
    const notes = frame.isMoving ? undefined : figure.notesByStep[frame.step];
    const confirmed = figure.hasConfirmed ? this.readCommentary(frame).confirmed : undefined;
    // A figure that a question is about ends early, and needs no room for the later rows.
    const end = cursorAtTime(scene.timeline, this.options.runs[0]!.stops!.at(-1)!.atMs);
    const diagram = figure.diagram && diagramUpTo(figure.diagram, end);
    return {...scene, notes: notes ?? {}, confirmed, diagram};
  }

  private withSpotlight(scene: Scene, frame: FilmFrame): Scene {
    const {shot, step, cursor} = frame;
    const spotlight = spotlightAt(this.shots.map(({caption}) => caption), step);
    const errand = currentErrand(this.readCommentary(frame), shot.timeline, cursor);
    return {
      ...scene,
      spotlight,
      timeline: narrowToSpotlight(shot, spotlight),
      client: spotlight.isClientKnown ? {errand} : undefined,
    };
  }

  private withSafety(scene: Scene, frame: FilmFrame): Scene {
    const {shot, cursor, isMoving} = frame;
    const stop = isMoving ? shot.stop - 1 : shot.stop;
    const safety = this.options.runs[shot.run]!.safetyByStop?.[stop];
    if (safety === undefined) return scene;
    const commentary = this.readCommentary(frame);
    const hasWrites = shot.timeline.entries.length > 0;
    const errand = currentErrand(commentary, shot.timeline, cursor);
    return {
      ...scene,
      safety: describeSafety({...scene, safety, commentary}),
      client: hasWrites ? {errand} : undefined,
      confirmed: hasWrites ? commentary.confirmed : undefined,
    };
  }

  private readCommentary({shot: {run, timeline}, cursor}: FilmFrame): Commentary {
    const commentator = this.commentatorsByRun.get(run) ?? new Commentator().update(timeline);
    this.commentatorsByRun.set(run, commentator);
    return commentator.at(cursor.atMs);
  }
}
