/** Mistakes in driver.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'driver.ts', {
  'd-boots-without-a-sync': {
    mistake: 'Does not sync what the boot has appended before an input comes.',
    harms: 'progress',
    edits: [
      [`
    await this.carryOut(first);
    await this.sync();`, '    await this.carryOut(first);'],
    ],
    caughtBy: ['boots-alone'],
    says: /"hello"/,
    golden: true,
  },
  // isIdle
  'd-starts-by-itself': {
    mistake: 'takes inputs before it was started',
    harms: 'progress',
    edits: [['  private isIdle = false;', '  private isIdle = true;']],
    caughtBy: ['before-start'],
    says: /^The machine was given .* before start/,
  },

  // take
  'd-drops-inputs': {
    mistake: 'throws away what arrives while the disk is at work',
    harms: 'progress',
    edits: [
      [`
    if (this.isOver) return;
    this.inputs.push`, `
    if (this.isOver || this.mustSync) return;
    this.inputs.push`],
    ],
    caughtBy: ['during-a-sync'],
    says: /^No call of machine\.step with the input "call 2" within/,
  },
  'd-steps-at-once': {
    mistake: 'hands each input to the machine as it arrives, also while another runs',
    harms: 'data',
    edits: [
      ['    if (this.isIdle) void this.work([]);', '    if (!this.mustSync) void this.work([]);'],
    ],
    caughtBy: ['one-at-a-time'],
    says: /^The machine was given .* while it was busy/,
  },

  // work
  'd-never-enough': {
    mistake: 'takes inputs as long as there are any before it syncs',
    harms: 'progress',
    edits: [
      [`
      const batch = this.inputs;
      this.inputs = [];
      for (const input of batch) await this.step(input);`, `
      for (let input = this.inputs.shift(); input; input = this.inputs.shift()) {
        await this.step(input);
      }`],
    ],
    caughtBy: ['endless-load'],
    says: /^No answer to call 2 within/,
    hint: /^Does a batch hold only the inputs that were waiting/,
  },
  'd-newest-first': {
    mistake: 'takes the newest input first',
    harms: 'progress',
    edits: [
      ['      for (const input of batch) await',
       '      for (const input of batch.reverse()) await'],
    ],
    caughtBy: ['driver-order'],
    says: /^The machine was given .* when .* was expected/,
  },
  'd-one-sync-an-input': {
    mistake: 'syncs after each input, however many wait',
    harms: 'nothing',
    edits: [
      ['      for (const input of batch) await this.step(input);', `
      for (const input of batch) {
        await this.step(input);
        await this.sync();
      }`],
    ],
    caughtBy: ['group-commit', 'endless-load', 'slow-disk'],
    says: /^Too many syncs: 21, at most 3 allowed for 21 calls|^No (answer to |call of .* ")call/,
    hint: /^Does your loop wait for disk.sync after each input/,
    golden: true,
  },
  'd-forgets-to-look-again': {
    mistake: 'goes to sleep after a sync without looking for what arrived meanwhile',
    harms: 'progress',
    edits: [
      [`
      await this.sync();
    }
    this.isIdle = true;`, `
      const isMore = this.inputs.length > 0;
      await this.sync();
      if (!isMore) break;
    }
    this.isIdle = true;`],
    ],
    caughtBy: ['call-in-answer'],
    says: /^No call of machine\.step with the input "call 9" within/,
  },

  // step
  'd-timer-comes-last': {
    mistake: 'takes the timer only when no other input waits',
    harms: 'progress',
    edits: [
      ['    if (input.kind === \'timer\') {', `
    if (input.kind === 'timer') {
      if (this.inputs.length > 0) {
        this.inputs.push(input);
        return;
      }`],
    ],
    caughtBy: ['long-queue'],
    says: /^No timer input for the alarm due at t=70ms within/,
  },
  'd-rings-for-a-former-alarm': {
    mistake: 'rings although an input that waited before the timer has set its alarm anew',
    harms: 'progress',
    edits: [
      [`
      if (!this.isDue()) return;
      this.arm(null);
`, ''],
    ],
    caughtBy: ['former-alarm'],
    says: /^The timer fired at 35ms although the alarm was set to 90ms/,
    golden: true,
  },
  'd-rings-again': {
    mistake: 'leaves the timeout of an alarm running whose turn has come',
    harms: 'nothing',
    edits: [['      this.arm(null);', '      this.alarmAtMs = null;']],
    caughtBy: ['any-machine'],
    says: /^The timer fired although no alarm was set/,
    hint: /forget the alarm and stop its timeout/,
  },
  'd-never-steps': {
    mistake: 'takes inputs from its queue, and gives none to the machine',
    harms: 'progress',
    edits: [['    await this.carryOut(await this.parts.machine.step(input));\n', '']],
    caughtBy: ['driver-order'],
    says: /^No call of machine\.step /,
    hint: /^The machine has taken no input at all/,
  },

  // carryOut
  'd-each-input-for-itself': {
    mistake: 'lets out what a later input wants although an earlier one waits for its sync',
    harms: 'data',
    edits: [
      [`
    const {disk} = this.parts;
    for (const effect of effects) {`, `
    const {disk} = this.parts;
    let isBehind = false;
    for (const effect of effects) {`],
      ['          this.mustSync ||= this.hasUnsynced;',
       '          isBehind = this.mustSync ||= this.hasUnsynced;'],
      ['          if (this.mustSync) this.held', '          if (isBehind) this.held'],
    ],
    caughtBy: ['synced-first-6', 'synced-first-7'],
    says: /before its sync had resolved|out of order \(expected next:/,
  },
  'd-appends-late': {
    mistake: 'appends when it syncs, and appends nothing that no sync follows',
    harms: 'data',
    edits: [
      [`
          disk.append(effect.record);
          this.hasUnsynced = true;`, `
          this.late.push(effect.record);
          this.hasUnsynced = true;`],
      ['          this.mustSync ||= this.hasUnsynced;', `
          for (const record of this.late.splice(0).reverse()) disk.append(record);
          this.mustSync ||= this.hasUnsynced;`],
      ['  private isOver = false;', `
  private isOver = false;
  private readonly late: Json[] = [];`],
    ],
    caughtBy: ['any-machine'],
    says: /^The driver carried out .* when .* expected/,
  },
  'd-rewrite-is-not-awaited': {
    mistake: 'takes a rewrite to be safe as soon as it has begun',
    harms: 'data',
    edits: [
      ['          await this.save(() => disk.rewrite(effect.records));',
       '          void this.save(() => disk.rewrite(effect.records));'],
    ],
    caughtBy: ['synced-first-8'],
    says: /^The driver sent "done" to S2 before its rewrite/,
  },
  'd-answers-before-sync': {
    mistake: 'holds messages back until the sync, and answers to clients not',
    harms: 'data',
    edits: [
      ['          if (this.mustSync) this.held',
       '          if (this.mustSync && effect.kind === \'send\') this.held'],
    ],
    caughtBy: ['synced-first-2'],
    says: /^The driver answered call 1 out of order \(expected next: send/,
  },
  'd-holds-everything': {
    mistake: 'waits for the disk before it lets out anything, whether something was appended or ' +
      'not',
    harms: 'nothing',
    edits: [
      [`
          if (this.mustSync) this.held.push(effect);
          else this.letOut(effect);`, '          this.held.push(effect);'],
      ['    if (this.mustSync && !this.isOver)', '    if (!this.isOver)'],
    ],
    caughtBy: ['driver-at-once'],
    says: /^The driver carried out its last effect 10ms after the step/,
  },
  'd-sends-before-sync': {
    mistake: 'lets everything out at once, while the sync is still under way',
    harms: 'data',
    edits: [
      [`
          if (this.mustSync) this.held.push(effect);
          else this.letOut(effect);`, '          this.letOut(effect);'],
    ],
    caughtBy: ['synced-first-1'],
    says: /^The driver sent "vote" to S2 before its sync had resolved/,
    golden: true,
  },

  // save
  'd-failed-sync-ignored': {
    mistake: 'goes on after a sync that was rejected',
    harms: 'data',
    edits: [
      [`
    } catch (error) {
      this.fail(error as Error);
      return;
    }`, `
    } catch (error) {
      this.parts.failed(error as Error);
    }`],
    ],
    caughtBy: ['failing-disk-1', 'failing-disk-3'],
    says: /"a" to S2 after a failed sync|"done" to S2 after a failed rewrite/,
  },
  'd-tries-the-sync-again': {
    mistake: 'syncs once more when a sync was rejected',
    harms: 'data',
    edits: [
      [`
    } catch (error) {
      this.fail(error as Error);
      return;
    }`, `
    } catch (error) {
      this.parts.failed(error as Error);
      await write().catch(() => undefined);
    }`],
    ],
    caughtBy: ['failing-disk-2'],
    says: /after a failed sync/,
  },

  // letOut
  'd-sync-outlives-stop': {
    mistake: 'lets out what waited for a sync although it was stopped',
    harms: 'nothing',
    edits: [
      [`
    if (this.isOver) return;
    if (effect.kind === 'send')`, '    if (effect.kind === \'send\')'],
    ],
    caughtBy: ['after-stop'],
    says: /^The driver sent "a" to S2 after stop\(\)/,
  },

  // fail
  'd-fails-in-silence': {
    mistake: 'stops when the disk fails and tells nobody',
    harms: 'progress',
    edits: [
      [`
    this.stop();
    this.parts.failed(error);`, `
    this.stop();
    void error;`],
    ],
    caughtBy: ['failing-disk-1'],
    says: /^The driver never called failed\(\)/,
  },
  'd-goes-on-after-failure': {
    mistake: 'tells of the failed disk and takes the next input',
    harms: 'data',
    edits: [
      [`
    this.stop();
    this.parts.failed(error);`, `
    this.parts.failed(error);
    this.held = [];
    this.mustSync = false;`],
    ],
    caughtBy: ['failing-disk-4'],
    says: /^The driver sent "b" to S2 after a failed sync/,
  },

  // arm
  'd-keeps-former-alarms': {
    mistake: 'sets an alarm without taking back the one before',
    harms: 'nothing',
    edits: [
      [`
    clearTimeout(this.alarm);
    this.alarmAtMs = atMs;
    if (atMs === null) return;`, `
    if (atMs === null) return;
    this.alarmAtMs = atMs;`],
      [`
      if (this.isDue()) this.take({kind: 'timer'});
      else this.arm(atMs);`, '      this.take({kind: \'timer\'});'],
      [`
      if (!this.isDue()) return;
      this.arm(null);
`, ''],
    ],
    caughtBy: ['alarm-3', 'alarm-5'],
    says: /^The timer fired /,
  },
  'd-gives-up-after-an-early-timeout': {
    mistake: 'sets no new timeout if the first fires before the alarm is due',
    harms: 'progress',
    edits: [['      else this.arm(atMs);\n', '']],
    caughtBy: ['alarm-7'],
    says: /^No timer input for the alarm due at t=60ms within/,
    hint: /set another timeout for the time that is left/,
    golden: true,
  },
  'd-alarm-as-delay': {
    mistake: 'gives setTimeout the time of the alarm, and not the delay until then',
    harms: 'progress',
    edits: [['Math.max(0, Math.ceil(atMs - this.parts.now()))', 'atMs']],
    caughtBy: ['alarm-9'],
    says: /^No timer input for the alarm due at t=30ms within/,
    hint: /setTimeout takes a delay/,
  },
  'd-delay-from-date': {
    mistake: 'takes the delay of its timeout from Date.now(), and not from the machine\'s clock',
    harms: 'progress',
    edits: [['Math.ceil(atMs - this.parts.now())', 'Math.ceil(atMs - Date.now())']],
    caughtBy: ['alarm-10'],
    says: /^No timer input for the alarm due at t=30ms within/,
    hint: /and not from Date\.now\(\)/,
  },
  'd-rings-once-only': {
    mistake: 'sets no second alarm',
    harms: 'progress',
    edits: [
      [`
    if (atMs === null) return;
    this.alarm =`, `
    if (atMs === null || this.alarm !== undefined) return;
    this.alarm =`],
    ],
    caughtBy: ['alarm-2'],
    says: /^No timer input for the alarm due at t=60ms within/,
  },
  'd-rings-on-and-on': {
    mistake: 'sets an interval where the machine wants one alarm',
    harms: 'progress',
    edits: [
      ['    this.alarm = setTimeout(() => {', '    this.alarm = setInterval(() => {'],
      ['      this.arm(null);\n', ''],
    ],
    caughtBy: ['alarm-1'],
    says: /^The timer fired although no alarm was set/,
  },

  // isDue
  'd-trusts-settimeout': {
    mistake: 'rings when setTimeout fires, whatever the clock says',
    harms: 'progress',
    edits: [
      ['    return this.alarmAtMs !== null && this.parts.now() >= this.alarmAtMs;',
       '    return this.alarmAtMs !== null;'],
    ],
    caughtBy: ['alarm-7'],
    says: /^The timer fired at 15ms although the alarm was set to 30ms/,
  },
  'waits-five-seconds-for-the-disk': {
    mistake: 'goes on as if a sync had resolved when it takes more than five seconds',
    harms: 'data',
    edits: [['      await write();',
             '      await Promise.race([write(), new Promise(go => setTimeout(go, 5_000))]);']],
    caughtBy: ['slow-disk'],
    says: /answered call 1 before its sync had resolved/,
  },

  // These do no harm until the second batch.
  'd-keeps-what-has-left': {
    mistake: 'keeps messages that have left, and sends them again after each sync',
    harms: 'data',
    edits: [['    this.held = [];\n', '']],
    caughtBy: ['driver-order'],
    says: /^The driver sent "hello" to S2 a second time/,
    hint: /remove them from there when they leave/,
  },
  'd-keeps-an-input': {
    mistake: 'leaves an input in the queue when it takes a batch of several',
    harms: 'data',
    edits: [[`
      const batch = this.inputs;
      this.inputs = [];`, `
      const batch = this.inputs;
      this.inputs = batch.slice(1, 2);`]],
    caughtBy: ['one-at-a-time'],
    says: /^The machine was given ".*" again — each input is taken once/,
  },
  'd-does-not-await-its-sync': {
    mistake: 'takes the next batch during a sync, and lets that sync count for it',
    harms: 'data',
    edits: [[`
      for (const input of batch) await this.step(input);
      await this.sync();`, `
      for (const input of batch) await this.step(input);
      void this.sync();`]],
    caughtBy: ['one-at-a-time'],
    says: /^The driver sent "b" to S2 before its sync had resolved/,
    hint: /Is an `await` missing, on disk\.sync/,
    golden: true,
  },
  'd-next-batch-during-the-sync': {
    mistake: 'awaits a sync only if no further input is waiting',
    harms: 'data',
    edits: [['      await this.sync();\n    }', `
      if (this.inputs.length > 0) void this.sync();
      else await this.sync();
    }`]],
    caughtBy: ['during-a-sync'],
    says: /^The driver answered call 2 before its sync had resolved/,
    hint: /Is an `await` missing, on disk\.sync/,
  },
});
