/**
 * The contents of each worker, besides the files that its entry point imports.
 *
 * Read next: bundle-worker.ts; copy-image.ts.
 */
import path from 'node:path';

/** The patterns match paths within the students' copy. */
export interface WorkerPlan {
  readonly entry: string;
  /** Boxes evaluate these afresh at each boot. They are compiled in advance. */
  readonly inBoxes: readonly RegExp[];
  /** The kit loads these when it needs them. */
  readonly loaded: readonly RegExp[];
  /** The kit only reads these. */
  readonly read: readonly RegExp[];
  /** The worker starts with these files. The others come in a second script. */
  readonly atStart: readonly RegExp[];
  /** The worker never reaches the code that loads these packages, so they are left out. */
  readonly unusedPackages: readonly string[];
  /** Failures of a student's code show the names of classes and functions. */
  readonly keepsNames: boolean;
}

export const LABS_WORKER: WorkerPlan = {
  entry: path.join(__dirname, 'worker.ts'),
  inBoxes: [
    /^(harness\/(guests|raft)|tests\/[^/]+\/(direct|variants))\/.*(?<!\.d)\.ts$/,
    /^harness\/host\/(guest|json|of-package|stack-frames|stack-overflow)\.ts$/,
    /^skeleton\/warm-up\/.*\.ts$/,
  ],
  loaded: [
    /^tests\/.*\.spec\.ts$/, /^labs\/[^/]+\/lab\.ts$/, /^harness\/feedback\/diagnosis\/part\.ts/,
    /^harness\/runner\/submission\/take-zip\.ts$/, /^tests\/[^/]+\/direct\/.*\.ts$/,
  ],
  read: [
    /^package\.json$/, /^skeleton\/.*\.ts$/, /^(harness|tests)\/.*\.story$/,
    // The worker reads the labs' steps, and needs no page without any.
    /^labs\/(?!book\/).*(?<!chapter|what-is-left)\.md$/,
    /^harness\/host\/instrumenter\//,
  ],
  atStart: [
    /^package\.json$/, /^(labs|harness\/(feedback\/diagnosis|host))\//, /\/warm-up\//,
    // The warm-up does not run on the given server, but its import table has the placeholders.
    /^harness\/raft\/(?!given\/[^/]+$)/,
  ],
  unusedPackages: [],
  keepsNames: true,
};

export const MODEL_WORKER: WorkerPlan = {
  entry: path.join(__dirname, 'live-worker.ts'),
  inBoxes: [/^harness\/guests\/(model\/.*|state-changes)\.ts$/],
  loaded: [],
  read: [/^package\.json$/],
  atStart: [/./],
  unusedPackages: ['acorn', 'acorn-walk', 'chai', 'sinon'],
  keepsNames: false,
};
