/** Loads TypeScript on demand, because it is large and most releases parse nothing. */
import type TypeScript from 'typescript';

export function requireTypeScript(): typeof TypeScript {
  return require('typescript') as typeof TypeScript;
}

export function readTypeScriptVersion(): string {
  const {version} = require('typescript/package.json') as {readonly version: string};
  return version;
}
