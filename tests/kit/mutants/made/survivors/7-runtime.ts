/**
 * Made mutants of lab 7d that nobody can see.
 *
 * Read next: ../listed.ts.
 */
import type {Group} from '../listed';

export const groups: readonly Group[] = [
  {
    file: 'transport.ts', reason: 'no difference',
    because: 'A frame that is no message has none.',
    survivors: {
      'Transport.introducedBy': [
        ['always true', 'const {from} = (\'message\' in frame ? frame.message ?? {} : …'],
      ],
    },
  },
  {
    file: 'transport.ts', reason: 'allowed',
    because: 'One byte earlier a message is thrown away.',
    sentence: {
      file: 'skeleton/transport.ts',
      text: 'Sends a message to another server, or throws it away.',
    },
    survivors: {
      'Link.send': [
        ['<= to <', 'if (this.connection.bytesQueued <= queuedBytesMax) this.con…'],
        ['> to >=', 'if (this.waiting === undefined || this.waitingBytes > queue…'],
      ],
    },
  },
  {
    file: 'transport.ts', reason: 'allowed',
    because: 'It waits a moment longer.',
    sentence: {
      file: 'skeleton/transport.ts',
      text: 'Wait at least parts.reconnectMs between attempts to reach a server',
    },
    survivors: {
      'Link.tryToOpen': [
        ['< to <=', 'if (nowMs - this.triedAtMs < reconnectMs) return;'],
      ],
    },
  },
  {
    file: 'transport.ts', reason: 'no difference',
    because: 'The frame is made at once, so nobody can change what it is made of.',
    survivors: {
      'Link.tryToOpen': [
        ['copy left out', 'this.waiting = [encodeFrame({...introduction})];'],
      ],
    },
  },
  {
    file: 'transport.ts', reason: 'allowed',
    because: 'Nobody sends anything that would have to be taken.',
    sentence: {
      file: 'skeleton/transport.ts',
      text: 'On a connection only the server that opened it speaks.',
    },
    survivors: {
      'Link.opened': [
        ['left out', 'connection.onBytes(() => undefined);'],
      ],
    },
  },
  {
    file: 'driver.ts', reason: 'guarded',
    because: 'Inputs are still taken, and come to nothing.',
    guard: {
      file: 'reference/driver.ts',
      text: 'private async step(input: MachineInput): Promise<void> { if (this.isOver) return;',
    },
    survivors: {
      'Driver.stop': [
        ['left out', 'this.inputs = [];'],
        ['left out', 'clearTimeout(this.alarm);'],
      ],
      'Driver.take': [
        ['left out', 'if (this.isOver) return;'],
      ],
    },
  },
  {
    file: 'driver.ts', reason: 'guarded',
    because: 'Effects are still carried out, and nothing of them leaves.',
    guard: {
      file: 'reference/driver.ts',
      text: 'private letOut(effect: Leaving): void { if (this.isOver) return;',
    },
    survivors: {
      'Driver.carryOut': [
        ['left out', 'if (this.isOver) return;'],
        ['isIdle for isOver', 'if (this.isOver) return;'],
      ],
    },
  },
  {
    file: 'driver.ts', reason: 'allowed',
    because: 'It syncs more often than it is asked to.',
    sentence: {
      file: 'labs/7-kv/d-runtime.md',
      text: 'Any code that does what the comments say passes.',
    },
    survivors: {
      'Driver.carryOut': [
        ['mustSync for hasUnsynced', 'this.hasUnsynced = true;'],
      ],
      'Driver.sync': [
        [
          'hasUnsynced for mustSync',
          'if (this.mustSync && !this.isOver) await this.save(() => th…',
        ],
      ],
      'Driver.save': [
        ['left out', 'this.hasUnsynced = false;'],
        ['mustSync for hasUnsynced', 'this.hasUnsynced = false;'],
        ['isIdle for hasUnsynced', 'this.hasUnsynced = false;'],
      ],
    },
  },
  {
    file: 'driver.ts', reason: 'allowed',
    because: 'It begins one more sync.',
    sentence: {
      file: 'skeleton/driver.ts',
      text: 'A sync in progress may finish, but nobody is told.',
    },
    survivors: {
      'Driver.sync': [
        ['without !this.isOver', 'if (this.mustSync && !this.isOver) await this.save(() => th…'],
        ['isIdle for isOver', 'if (this.mustSync && !this.isOver) await this.save(() => th…'],
      ],
    },
  },
  {
    file: 'driver.ts', reason: 'allowed',
    because: 'It looks at its clock all the time, and rings no earlier.',
    sentence: {
      file: 'labs/7-kv/d-runtime.md',
      text: 'Any code that does what the comments say passes.',
    },
    survivors: {
      'Driver.arm': [
        ['left out', 'if (atMs === null) return;'],
      ],
    },
  },
  {
    file: 'driver.ts', reason: 'no difference',
    because: 'setTimeout takes a time below 0 for 0.',
    survivors: {
      'Driver.arm': [
        ['only Math.ceil(atMs - this.parts.now())', 'this.alarm = setTimeout(() =>'],
      ],
    },
  },
  {
    file: 'driver.ts', reason: 'allowed',
    because: 'The timer rings a moment later.',
    sentence: {
      file: 'skeleton/driver.ts',
      text: 'When its clock, parts.now(), has reached it, never before',
    },
    survivors: {
      'Driver.isDue': [
        ['>= to >', 'return this.alarmAtMs !== null && this.parts.now() >= this.…'],
      ],
    },
  },
];
