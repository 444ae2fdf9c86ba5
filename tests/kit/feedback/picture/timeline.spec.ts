/** A timeline says what the world said at each moment, and the views draw what it says. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {failedTimeline} from '../../../../harness/feedback/picture/failed-timeline';
import {
  cutLinksAt, entriesByIndex, messagesAt, stateAt, timerAt,
} from '../../../../harness/feedback/picture/frame';
import {VIEWS} from '../../../../harness/feedback/picture/panels';
import type {ViewName} from '../../../../harness/feedback/picture/panels';
import {NO_FILTER, stepRows} from '../../../../harness/feedback/picture/step-rows';
import type {StepFilter} from '../../../../harness/feedback/picture/step-rows';
import {cursorAtEvent, cursorAtTime} from '../../../../harness/feedback/picture/timeline';
import type {Cursor, Timeline} from '../../../../harness/feedback/picture/timeline';
import {timelineEnd} from '../../../../harness/feedback/picture/timeline-end';
import {TimelineRecorder} from '../../../../harness/feedback/picture/timeline-recorder';
import {Game} from '../../../../harness/tutor/play/game';
import type {Moment} from '../../../../harness/tutor/play/moment';
import {readStory} from '../../../../harness/protocols';
import {findSubject} from '../../../../harness/scenario/subject';
import {TraceBuilder} from '../report/trace-builder';
import {failureOfLab} from './runs';
import type {FailingLab} from './runs';

const STORY = [
  'run for 1100 ms', 'submit x to S1', 'submit x to S2', 'submit x to S3', 'run for 27 ms',
  'cut S1 and S2', 'lose all messages', 'run for 333 ms', 'crash S3', 'run for 1205 ms',
  'heal S1 and S2', 'a timer of S1 rings', 'start S3', '3 ms pass', 'run for 1500 ms',
];

function drawn(name: ViewName, timeline: Timeline, cursor: Cursor): string {
  return String(VIEWS[name]({timeline, cursor, filter: NO_FILTER}, {width: 800, height: 300}));
}

function seenInWorld({servers, mail, cuts}: Moment): object {
  return {
    servers: servers.map(({row: {id, role, currentTerm, commitIndex}, log, isUp, timerMs}) =>
      [id, role, currentTerm, isUp && commitIndex, log.map(({term}) => term), timerMs]),
    mail: mail.filter(({fate}) => fate === 'under way').map(one => `${one.from} ${one.text}`),
    cuts: 2 * cuts.length,
  };
}

function seenInTimeline(timeline: Timeline, cursor: Cursor): object {
  return {
    servers: timeline.boxes.map(box => {
      const state = stateAt(box, cursor.event);
      const terms = [...entriesByIndex(timeline, state).values()].map(({term}) => term).reverse();
      const leftMs = timerAt(box, cursor)?.leftMs;
      return [
        box.name, state.role, state.term, state.look !== 'down' && state.commitIndex, terms,
        leftMs === undefined ? null : Math.round(leftMs),
      ];
    }),
    mail: messagesAt(timeline, cursor).filter(({isLost}) => !isLost)
      .map(({flight}) => `${flight.from} ${flight.text}`),
    cuts: cutLinksAt(timeline, cursor).length,
  };
}

describe('the timeline of a run', () => {
  const host = new InProcessHost();
  const moments: Moment[] = [];
  let timeline: Timeline;
  let grown: Timeline;
  after(() => host.close());

  before(async () => {
    const game =
      await Game.open(readStory('lab 6, 3 servers'), {subject: findSubject('reference'), host});
    const recorder = new TimelineRecorder(game.now.trace);
    for (const line of STORY) {
      await game.playLine(line);
      moments.push(game.now.moment);
      grown = recorder.record();
    }
    timeline = new TimelineRecorder(game.now.trace).record();
  });

  it('has the roles, logs, timers, messages and cuts that the world had at each moment', () => {
    for (const [n, moment] of moments.entries()) {
      expect(seenInTimeline(timeline, cursorAtTime(timeline, moment.atMs)), STORY[n])
        .to.deep.equal(seenInWorld(moment));
    }
  });

  it('is the same if it was recorded while the run grew', () => {
    expect(grown).to.deep.equal(timeline);
  });

  it('looks the same at each moment that is left when its beginning is cut off', () => {
    const end = timelineEnd(timeline, 150);
    expect(end.events).to.have.length(150);
    for (let event = end.firstEvent; event < timeline.events.length; event += 7) {
      const cursor = cursorAtEvent(end, event);
      expect(seenInTimeline(end, cursor)).to.deep.equal(seenInTimeline(timeline, cursor));
    }
  });

  it('has a span for each leader, crash and cut', () => {
    const spans = timeline.spans.map(({box, text}) => `${box} ${text}`);
    expect(spans).to.include.members(['S3 down', 'S1 cut off from S2', 'S2 cut off from S1']);
    expect(spans.filter(text => /leads term \d/.test(text))).to.have.length.above(1);
  });

  it('folds heartbeats, and lists only the steps that pass a filter', () => {
    const rows = (filter: Partial<StepFilter>): readonly string[] =>
      stepRows(timeline, {...NO_FILTER, ...filter}, {current: 0, around: [0, 10_000]})
        .map(row => 'fold' in row ? row.fold : `${row.event.box} ${row.event.result}`);
    const steps = (filter: Partial<StepFilter>): readonly string[] =>
      rows(filter).filter(row => !/^[\d,]+ (heartbeat|step)/.test(row));
    expect(rows({mode: 'all'}).join('\n')).to.match(/^\d+ heartbeats$/m);
    expect(steps({mode: 'all', kind: 'heartbeat'})).to.deep.equal(rows({kind: 'heartbeat'}));
    expect(steps({}).length).to.be.below(steps({mode: 'all'}).length);
    expect(steps({kind: 'crash'}).join()).to.match(/^S3 crashes,S3 restarts[^,]*,[^,]*$/);
    expect(steps({text: 'LEADS TERM'}).every(row => row.includes('leads term'))).to.equal(true);
    expect(steps({server: 'S2', text: 'leads term 99'})).to.deep.equal([]);
  });

  it('counts down the longest timeout for a server that looks at its clock in intervals', () => {
    const story = new TraceBuilder().add({kind: 'input', box: 'S1', input: {
      kind: 'boot', nowMs: 0, servers: ['S1'], settings: '{"electionTimeoutMs":500}', seed: 1,
      incarnation: 0, disk: [],
    }});
    for (let atMs = 10; atMs <= 400; atMs += 10) {
      story.at(atMs).timer('S1').effect('S1', {kind: 'arm', atMs: atMs + 10});
      if (atMs === 100) story.changed('S1', {electionTimerResets: 1});
    }
    const polled = new TimelineRecorder(story.trace).record();
    expect(timerAt(polled.boxes[0]!, cursorAtTime(polled, 400)))
      .to.deep.equal({leftMs: 700, fullMs: 1000});
  });

  it('has a grid of the applied entries for servers that report no log', () => {
    const story = new TraceBuilder().boot(['S1']).timer('S1').apply('S1', 1, 3, 'tea');
    const applied = new TimelineRecorder(story.trace).record();
    expect(drawn('grid', applied, cursorAtTime(applied, 0)))
      .to.include('S1, index 1, term 3: tea, known to be committed').and.not.include('blamed');
  });

  it('marks an index at which two servers have committed different entries', () => {
    const {trace} = new TraceBuilder().boot(['S1', 'S2']).timer('S1').apply('S1', 1, 3, 'tea')
      .timer('S2').apply('S2', 1, 3, 'milk');
    const split = new TimelineRecorder(trace).record();
    expect(drawn('grid', split, cursorAtTime(split, 0)).match(/committed blamed/g))
      .to.have.length(2);
  });
});

describe('the views of a failure', () => {
  const host = new InProcessHost();
  after(() => host.close());

  const viewsOf = async (name: FailingLab): Promise<(view: ViewName) => string> => {
    const {shown: {failure}} = await failureOfLab(name, host);
    const timeline = failedTimeline(failure!, failure!.trace);
    return view => drawn(view, timeline, cursorAtEvent(timeline, timeline.failedEvent!));
  };

  it('mark a stale read, the write that it missed, and the entry of that write', async () => {
    const view = await viewsOf('6');
    expect(view('operations').match(/class="operation blamed"/g)).to.have.length(2);
    expect(view('operations')).to.include('✕ read → sees the log').and.match(/entry \d/);
    expect(view('grid')).to.match(/class="entry [^"]*blamed"/);
    expect(view('ring').match(/♛ leader/g)).to.have.length(2);
    expect(view('strip')).to.include('cut off');
  });

  it('tie a command that was applied twice to both of its entries', async () => {
    const view = await viewsOf('7c');
    const [, one, other] = /class="operation blamed"[^]*?entries (\d+), (\d+)/
      .exec(view('operations'))!;
    for (const index of [one, other]) {
      expect(view('grid')).to.match(new RegExp(`>${index}</text>`));
      expect(view('steps')).to.match(
        new RegExp(`applies [^<]*\\(append[^)]*\\) at index (\\d+ and )?${index}\\b`));
    }
  });

  it('show the table of an elective in the place of the grid, with its changes', async () => {
    expect((await viewsOf('9'))('grid')).to.match(/accepted: \d:milk, was -/);
    expect((await viewsOf('11'))('strip')).to.include('serves 0');
  });
});
