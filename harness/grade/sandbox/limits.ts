/**
 * What one process of a submission may take before it is ended.
 *
 * They are a backstop, at about ten times what the reference takes: no honest submission meets one,
 * and whatever does is run again alone before it costs points.
 * Read next: confinement.ts and memory-watch.ts, which set them.
 */
import {HEAP_MB} from '../../host/process/process-host';

export interface Limits {
  /** CPU time of the whole process. */
  readonly cpuSeconds: number;
  /** Of JavaScript objects; undefined for a program that is not Node. */
  readonly heapMb?: number;
  /** Of all memory that is used, buffers included, by the process and what it has started. */
  readonly memoryMb: number;
  /** Processes and threads together: Node alone has eleven. */
  readonly processes: number;
  readonly openFiles: number;
  /** Of one written file. */
  readonly fileMb: number;
}

/**
 * MB that a process may reserve, used or not. Node.js reserves 570 when it starts, and
 * honest code comes nowhere near; it only stops what could fill a machine between two looks.
 */
export const RESERVED_MB = 4096;

/** A process that runs servers. */
export const SERVERS: Limits = {
  cpuSeconds: 300, heapMb: HEAP_MB, memoryMb: 768, processes: 32, openFiles: 64, fileMb: 2,
};

/** The size of a program's folder, and of its /tmp. */
export const PROGRAM_FOLDER_MB = 512;

/** A program of lab 12. A Java runtime has threads for each core. */
export const PROGRAM: Limits = {
  cpuSeconds: 300, memoryMb: 768, processes: 256, openFiles: 128, fileMb: PROGRAM_FOLDER_MB,
};

/** Each process of its build. */
export const BUILDER: Limits = {
  cpuSeconds: 120, heapMb: 512, memoryMb: 2048, processes: 512, openFiles: 1024, fileMb: 128,
};
/** A machine's first build also compiles the standard library. */
export const FIRST_BUILD_MINUTES = 15;
/** Characters of all files that a build leaves, in base64. */
export const BUILT_LIMIT = 64 * 1024 * 1024;

/** Two compilers: one holds the whole language in its heap, and the native one has threads. */
export const COMPILER: Limits = {
  cpuSeconds: 20, heapMb: 512, memoryMb: 768, processes: 64, openFiles: 64, fileMb: 2,
};

/** The type checker is a native program of many threads. */
export const CHECKER: Limits = {
  cpuSeconds: 30, memoryMb: 1536, processes: 64, openFiles: 512, fileMb: 2,
};

/** Wall-clock time for compiling, and for checking types. */
export const BUILD_DEADLINE_MS = 60_000;
/** Characters of what the compiler and the checker may say. */
export const COMPILED_LIMIT = 32 * 1024 * 1024;
export const CHECKED_LIMIT = 256 * 1024;
