/**
 * The servers of lab 7 as processes. They need the given half of a server, which lab 12 hides.
 *
 * Read next: ../server-process.ts; parts/declaration.ts.
 */
import type {Part} from '../../../parts/declaration';

const FILES = [
  'kv', 'outbox.ts', 'real-environment.ts', 'redis/counting-program.ts', 'server-kind.ts',
  'server-process.ts', 'stray-error.ts', 'student-parts.ts',
];

export const part: Part = {
  name: 'kv-servers',
  audience: 'students',
  layers: [FILES.map(file => `harness/extras/real-cluster/${file}`)],
  needs: ['runtime'],
  onlyWithLab: 7,
};
