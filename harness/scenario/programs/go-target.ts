/**
 * Makes Go build for this machine, even after `go env -w GOOS=...`.
 *
 * Read next: go-labs-build.ts.
 */
import {spawnSync} from 'node:child_process';
import {BUILD_VARIABLES} from './languages';

/** Empty values would not do, because Go then uses the saved ones. */
export function hostGoTarget(): Readonly<Record<string, string>> {
  const env = {...process.env, ...BUILD_VARIABLES, GOWORK: 'off'};
  const {status, stdout} =
    spawnSync('go', ['env', 'GOHOSTOS', 'GOHOSTARCH'], {env, encoding: 'utf8'});
  if (status !== 0) return {};
  const [GOOS = '', GOARCH = ''] = stdout.split(/\s+/);
  return {GOOS, GOARCH};
}
