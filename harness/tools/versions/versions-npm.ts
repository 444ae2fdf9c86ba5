/**
 * The newest npm, which people get by following npm's own notice: does it install the kit?
 *
 * Promises: works in a copy of the kit's files, with edits that are not committed, and without
 * anything that another npm has installed.
 * Read next: versions.ts.
 */
import path from 'node:path';
import {buildFolder} from '../../host/folders.js';
import {run} from '../../system/processes/run-command';
import type {Ran} from '../../system/processes/run-command';
import {copyKit, shareCompiledFiles} from './kit-copy';
import {Binaries} from './versions-binaries';
import type {NodeBinary, PackagedTool} from './versions-binaries';
import {judge, judgeLabs} from './versions-checks';
import type {Outcome} from './versions-checks';
import type {Size} from './versions-sizes';

export const NPM_LINE = '12';

const MINUTES_MOST = 15;

export class NewestNpm {
  private readonly binaries: Binaries;

  constructor(private readonly node: NodeBinary) {
    const npm: PackagedTool = {
      name: 'npm', package: 'npm', standsAlone: false, program: 'bin/npm-cli.js',
      askVersion: program => this.npm(path.dirname(program), [program, '--version']),
    };
    this.binaries = new Binaries([NPM_LINE], path.join(buildFolder, 'npm'), npm);
  }

  /** @returns the version, and a function that installs and tests the kit with it. */
  async get(tell: (what: string) => void): Promise<{
    readonly version: string; testIn(folder: string, size: Size): Promise<Outcome>;
  }> {
    const {version, program} = await this.binaries.get(NPM_LINE, tell);
    const testIn = async (folder: string, {install, labs}: Size): Promise<Outcome> => {
      const copy = path.join(folder, 'kit');
      copyKit(copy);
      const words = ['ci', '--prefer-offline', '--no-audit', '--no-fund', ...install];
      const installed = await this.npm(copy, [program, ...words]);
      if (installed.code !== 0) return judge(installed, /$^/, '');
      return judgeLabs(
        await this.npm(copy, [program, 'test', '--', ...labs], shareCompiledFiles(copy)));
    };
    return {version, testIn};
  }

  /** @param words npm's program, and its arguments. */
  private npm(
    folder: string, words: readonly string[], variables: NodeJS.ProcessEnv = {},
  ): Promise<Ran> {
    const PATH = [path.dirname(this.node.program), process.env['PATH']].join(path.delimiter);
    return run(folder, {
      command: `npm ${words.slice(1).join(' ')}`, program: this.node.program, words,
      variables: {...variables, PATH}, minutesMost: MINUTES_MOST,
    });
  }
}
