/**
 * The simulator: boxes, virtual time, the network, the model checker and the linearizability check.
 *
 * Read next: parts/declaration.ts.
 */
import type {Part} from '../parts/declaration';

export const part: Part = {
  name: 'simulator',
  audience: 'students',
  layers: [
    ['harness/host', 'harness/parts', 'harness/system'],
    ['harness/world'],
    ['harness/linearizability', 'harness/search'],
  ],
  needs: [],
  packages: ['typescript-native'],
  inSandbox: ['harness/host'],
  outsideSandbox: [
    'process-host.ts', 'effect-shape.ts', 'input-line.ts', 'register.js', 'register.d.ts',
    'register-compiled.js', 'compiler.js', 'compiler.d.ts', 'compile-guest.js', 'folders.js',
    'folders.d.ts', 'node-version.js', 'node-version.d.ts',
  ].map(file => `harness/host/${file}`),
  decidesVerdicts: ['harness/host'],
};
