/**
 * One server of lab 6 or 12 in a process of its own, with TCP, a record file and the Redis front.
 *
 * Promises: a server that throws, hangs or breaks the contract ends with one line. If somebody
 * kills its program, this process dies too, and the cluster starts both again.
 * Read next: own-machine.ts, which runs the student's code; map-service.ts, above it.
 */
import {ProgramDied} from '../../../host/box';
import {escapeControls} from '../../../world/text-layout';
import {log, notice, ProcessShell} from '../process-shell';
import type {ShellServer} from '../process-shell';
import {Door} from '../real-sockets';
import {RespFrontEnd} from '../redis/front-end';
import {ServerClock} from '../server-clock';
import {openDisk} from '../storage/driver-disk';
import type {RecordFile} from '../storage/record-file';
import {LineLinks} from './line-links';
import {MapService} from './map-service';
import {startOwnBox} from './own-box';
import {OwnMachine} from './own-machine';
import {SeenStatus} from './seen-status';
import {ServerStopped} from './server-stopped';

/** A snapshot is due after commands of this length. Some designs save their whole log at once. */
const SNAPSHOT_CHARACTERS = 100_000;
const PRINTS_SHOWN = 12;

class OwnProcess implements ShellServer {
  private readonly clock = new ServerClock();
  // These may not be there yet when the process is stopped while it starts.
  private file: RecordFile | undefined;
  private machine: OwnMachine | undefined;
  private isBooted = false;

  constructor(private readonly shell: ProcessShell) {}

  async start(): Promise<void> {
    const {options} = this.shell;
    const {host, port, serverPort} = options.addresses[options.self]!;
    const clientDoor = await Door.at({host, port});
    const serverDoor = await Door.at({host, port: serverPort});
    this.file = await openDisk(options, {notice, mayStandStill: () => false});
    const {machine, links, frontEnd} = this.connect(this.file);
    this.machine = machine;
    // A slow boot must not use up the first election timeout.
    await this.clock.standStillDuring(() => machine.boot());
    this.isBooted = true;
    machine.begin();
    serverDoor.open(socket => links.accept(socket));
    clientDoor.open(socket => frontEnd.accept(socket));
    this.shell.ready(frontEnd);
  }

  async close(): Promise<void> {
    this.machine?.stop();
    await this.file?.close();
  }

  describeStray(error: unknown): string {
    const line = escapeControls(explain(error));
    if (this.isBooted || !this.file?.records.length) return line;
    return `${line}. It was starting from the records of an earlier run. To see whether they are ` +
      'the cause, name an empty folder with --data';
  }

  private connect(
    file: RecordFile,
  ): {machine: OwnMachine; links: LineLinks; frontEnd: RespFrontEnd} {
    const {options} = this.shell;
    const {self, addresses, clusterId, snapshotBytes = SNAPSHOT_CHARACTERS} = options;
    const status = new SeenStatus(self);
    const failed = (error: unknown): void => this.shell.fail(this.describeStray(error));
    const service: MapService = new MapService({
      snapshotCharacters: options.code!.takesSnapshots ? snapshotBytes : undefined,
      start: command => machine.start(command),
      snapshot: (index, data) => machine.snapshot(index, data),
      answer: (callId, answer) => frontEnd.answered(callId, answer),
    });
    const links: LineLinks = new LineLinks({
      self, addresses, clusterId, status,
      deliver: (from, message) => machine.receive(from, message),
    });
    const machine: OwnMachine = new OwnMachine({
      box: startOwnBox(options, failed),
      servers: Object.keys(addresses),
      disk: file, service, status, log, failed,
      now: this.clock.now,
      send: (to, message) => links.send(to, message),
    });
    const frontEnd = new RespFrontEnd({
      self, addresses, clusterId, status, notice,
      file: () => ({bytes: file.size, syncs: file.syncs}),
      request: (callId, operation) => service.request(callId, operation),
    });
    return {machine, links, frontEnd};
  }
}

function explain(error: unknown): string {
  if (error instanceof ServerStopped) return error.message;
  if (error instanceof ProgramDied) {
    for (const line of error.errorLines.slice(-PRINTS_SHOWN)) log(escapeControls(line));
    return `its program ${error.message}${describeStack(error.stackOfProgram)}`;
  }
  const stack = error instanceof Error ? error.stack ?? error.message : String(error);
  return `this is a bug in the kit, not in your Raft: ${stack.replace(/\s*\n\s*/g, ' | ')}`;
}

function describeStack(stack: readonly string[]): string {
  return stack.length === 0 ? '' : `. It was in ${stack.join(', called by ')}`;
}

const shell = new ProcessShell();
shell.run(new OwnProcess(shell));
