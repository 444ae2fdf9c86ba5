/** A failure shows a call of a given function whose argument cannot work. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {checkEffects} from '../../../../harness/host/process/effect-shape';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {inMacrotask} from '../../../../harness/host/macrotask';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {describeCard} from '../../../../harness/feedback/failure/failure-card';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {renderFailure} from '../../../../harness/feedback/failure/render-failure';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {editedText} from '../../mutants/edited-text';

type Edit = readonly [file: string, from: string, to: string];

const NO_INTERVAL: Edit =
  ['timing.ts', 'this.server.settings.heartbeatIntervalMs', 'this.server.heartbeatIntervalMs'];
const POSITION: Edit = ['timing.ts', 'sendAppendEntries(follower);', 'sendAppendEntries(\'0\');'];
const importTimer = (name: string): Edit => [
  'timing.ts', 'export class Timing',
  `import {${name}} from 'node:timers/promises'; export class Timing`,
];
const SNAPSHOT = 'takeSnapshot(index, data)';

/** Each row has a lab, a test, a mistake, and the note of its failure. */
const MISTAKES: readonly (readonly [string, string, Edit, RegExp])[] = [
  ['6', 'direct-heartbeats', NO_INTERVAL, /^Your code called setInterval\(…, undefined\) in /],
  [
    '6', 'first-timeout', ['timing.ts', '(electionTimeoutMs + 1)', 'this.timeoutMs'],
    /^S\d called setTimeout\(…, NaN\) in .*timing.ts:\d+\)\. This delay is not a number/,
  ],
  ['6', 'direct-heartbeats', POSITION, /server.sendAppendEntries\('0'\) .* server: S2, S3\.$/],
  [
    '6', 'first-timeout', importTimer('setTimeout'),
    /^S\d called setTimeout with a function in .*timing.ts:\d+.* from 'node:timers\/promises'/,
  ],
  ['6', 'direct-heartbeats', importTimer('setInterval'), /setInterval is imported from 'node:/],
  ['6', 'calm', POSITION, /server.sendAppendEntries\('0'\)/],
  [
    '6', 'calm', ['reads.ts', 'this.server.append(null)', 'this.server.append()'],
    /server.append\(undefined\) in Reads.leadershipBegan .* not plain JSON\.$/,
  ],
  [
    '7', 'saved-again', ['kv-server.ts', SNAPSHOT, 'takeSnapshot(data, index)'],
    /raft.takeSnapshot\(\{…\}, \d+\)/,
  ],
  [
    '7', 'saved-again', ['kv-server.ts', SNAPSHOT, 'takeSnapshot(index, {values: new Map()})'],
    /raft.takeSnapshot.* data.values is an instance of Map/,
  ],
  [
    '7', 'saved-again', ['persistence.ts', 'rewrite(this.everything())', 'rewrite(this.vote())'],
    /rewrite\(\{…\}\)/,
  ],
  [
    '7', 'transport-arrives', ['transport.ts', 'connect(this.to)', 'connect(this.name)'],
    /sockets.connect\(undefined\)/,
  ],
];

describe('a wrong call of a given function', () => {
  const host = new InProcessHost({});
  let folder: string;
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-calls-'));
  });
  after(async () => {
    await host.close();
    removeFolder(folder);
  });

  async function run(lab: string, name: string, [file, from, to]: Edit) {
    const laid = path.join(fs.mkdtempSync(path.join(folder, 'own-')), file);
    fs.writeFileSync(laid, editedText(readKitFile(`reference/${file}`), [[from, to]], file));
    const subject = {...findSubject('reference'), overlay: {[file]: laid}};
    await new Promise<void>(inMacrotask);
    return resultOf(registry.find(findLab(lab), name), {subject, host, explain: false});
  }

  for (const [lab, name, edit, note] of MISTAKES) {
    it(`is shown by ${name}: ${edit[2]}`, async () => {
      const result = await run(lab, name, edit);
      const {parts} = result.shown.failure!;
      expect(parts.wrongCall).to.match(note);
      expect(renderFailure(result, PLAIN).join('\n')).to.match(/^Note +\w.* called /m);
      expect(describeCard(parts).facts[0]).to.eql({who: 'Note', what: parts.wrongCall});
    });
  }

  it('fails nothing, and adds no event to a run', async () => {
    const withTimer = (delay: string): Edit =>
      ['timing.ts', 'start(): void {', `start(): void { setTimeout(() => {}, ${delay});`];
    const wrong = await run('6', 'at-once', withTimer('NaN'));
    const right = await run('6', 'at-once', withTimer('1'));
    expect(wrong.verdict).to.equal('passed');
    expect(wrong.shown.events).to.equal(right.shown.events);
  });

  it('is not a timer without a delay, or one whose deadline has passed', async () => {
    const timers = 'setTimeout(() => {}); setTimeout(() => {}, -5);';
    const edit: Edit = ['timing.ts', 'start(): void {', `start(): void { ${timers} return;`];
    const {shown} = await run('6', 'direct-start', edit);
    expect(shown.failure!.parts.wrongCall).to.equal(undefined);
  });

  it('comes from another process only as three texts', () => {
    const wrongCall = {call: 'f(NaN)', problem: 'No.', frame: ''};
    const check = (given: unknown): unknown =>
      checkEffects(JSON.stringify([[{kind: 'sync', wrongCall: given}]]), 1);
    expect(check({...wrongCall, more: 1})).to.eql([[{kind: 'sync', wrongCall}]]);
    expect(() => check({...wrongCall, call: 1})).to.throw('call is not a string');
    expect(() => check(null)).to.throw();
  });
});
