/** Asks TypeScript's real server about a students' copy, with the settings that VS Code sends. */
import {spawn} from 'node:child_process';
import type {ChildProcessWithoutNullStreams} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';
import ts from 'typescript';

interface Answer {
  readonly request_seq?: number;
  readonly success: boolean;
  readonly message?: string;
  readonly body: unknown;
}

export interface ImportOffer {
  readonly name: string;
  readonly module: string;
}

export class LanguageServer {
  private readonly child: ChildProcessWithoutNullStreams;
  private readonly lines: AsyncIterator<string, undefined>;
  private requestCount = 0;

  constructor(private readonly copy: string) {
    const program = require.resolve('typescript/lib/tsserver.js');
    this.child = spawn(process.execPath, [program, '--disableAutomaticTypingAcquisition']);
    this.lines = readline.createInterface({input: this.child.stdout})[Symbol.asyncIterator]();
  }

  /** @param prefix The settings begin with 'js/ts' since 2026, and with 'typescript' before. */
  async configure(prefix: string): Promise<void> {
    const text = fs.readFileSync(path.join(this.copy, '.vscode/settings.json'), 'utf8');
    const settings = ts.parseConfigFileTextToJson('', text).config as Record<string, unknown>;
    const read = (name: string): unknown => settings[`${prefix}.preferences.${name}`];
    const preferences = {
      includeCompletionsForModuleExports: true,
      includeCompletionsWithInsertText: true,
      allowIncompleteCompletions: true,
      importModuleSpecifierPreference: read('importModuleSpecifier'),
      includePackageJsonAutoImports: read('includePackageJsonAutoImports') ?? 'auto',
      autoImportSpecifierExcludeRegexes: read('autoImportSpecifierExcludeRegexes') ?? [],
    };
    await this.ask('configure', {preferences});
  }

  /** Returns the imports that completion offers after `typed`, in a new last line of the file. */
  async listOffers(name: string, typed = ''): Promise<readonly ImportOffer[]> {
    const file = path.join(this.copy, name);
    const fileContent = `${fs.readFileSync(file, 'utf8')}\n${typed}`;
    await this.ask('updateOpen', {openFiles: [{file, fileContent, projectRootPath: this.copy}]});
    const place = {file, line: fileContent.split('\n').length, offset: typed.length + 1};
    const {entries} = await this.ask('completionInfo', place) as ts.server.protocol.CompletionInfo;
    await this.ask('updateOpen', {closedFiles: [file]});
    return entries.filter(entry => entry.hasAction === true)
      .map(entry => ({name: entry.name, module: entry.source ?? ''}));
  }

  /** Returns the errors in these files, and those in the settings of their projects. */
  async listErrors(names: readonly string[]): Promise<readonly string[]> {
    const files = names.map(name => path.join(this.copy, name));
    const openFiles = files.map(file => ({file, projectRootPath: this.copy}));
    await this.ask('updateOpen', {openFiles});
    const errors: string[] = [];
    const projects = new Set<string>();
    for (const file of files) {
      for (const command of ['syntacticDiagnosticsSync', 'semanticDiagnosticsSync']) {
        const found = await this.ask(command, {file}) as ts.server.protocol.Diagnostic[];
        errors.push(...found.map(({text}) => `${path.relative(this.copy, file)}: ${text}`));
      }
      const info = await this.ask('projectInfo', {file}) as ts.server.protocol.ProjectInfo;
      if (info.configFileName.endsWith('.json')) projects.add(info.configFileName);
    }
    for (const projectFileName of projects) {
      const found = await this.ask('compilerOptionsDiagnostics-full', {projectFileName}) as
        ts.server.protocol.DiagnosticWithLinePosition[];
      errors.push(...found.map(({message}) => `${projectFileName}: ${message}`));
    }
    await this.ask('updateOpen', {closedFiles: files});
    return errors;
  }

  async stop(): Promise<void> {
    const closed = once(this.child, 'close');
    this.child.kill();
    await closed;
  }

  private async ask(command: string, args: object): Promise<unknown> {
    const seq = ++this.requestCount;
    this.child.stdin.write(`${JSON.stringify({seq, type: 'request', command, arguments: args})}\n`);
    for (;;) {
      const {value: line} = await this.lines.next();
      if (line === undefined) throw new Error(`The server ended before it answered ${command}.`);
      if (!line.startsWith('{')) continue;
      const answer = JSON.parse(line) as Answer;
      if (answer.request_seq !== seq) continue;
      if (!answer.success) throw new Error(answer.message);
      return answer.body;
    }
  }
}
