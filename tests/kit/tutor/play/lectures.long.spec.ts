/**
 * Lectures happen as they are written, and play on any code.
 *
 * `npm run refresh lectures` writes the recordings in harness/tutor/play/recorded/.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {stateAt} from '../../../../harness/feedback/picture/frame';
import {cursorAtTime} from '../../../../harness/feedback/picture/timeline';
import {chooseLecture, statesAtStops} from '../../../../harness/tutor/play/lecture-trial';
import {LECTURES} from '../../../../harness/tutor/play/lectures';
import {readRecording, recordingFile} from '../../../../harness/tutor/play/recordings';
import {runsOfGame} from '../../../../harness/tutor/play/game-runs';
import {openGame, readLecture} from '../../../../harness/tutor/play/lecture-game';
import {findSubject} from '../../../../harness/scenario/subject';
import {passedOverLines} from '../../../../harness/scenario/stories/passed-over-acts';
import {describeStale, refreshFile} from '../../house/refresh/fresh-files';
import {allMutants, layOver} from '../../mutants/lay-over';

describe('a lecture', () => {
  const host = new InProcessHost();
  const reference = {subject: findSubject('reference'), host};
  after(() => host.close());

  for (const name of LECTURES.keys()) {
    it(`happens as it is written and recorded: ${name}`, async () => {
      const lecture = readLecture(name);
      const {acts, lab, remarks = {}} = lecture.story;
      const game = await openGame(lecture, reference);
      const runs = await runsOfGame(game);
      // The details of an event would show the reference's records on disk.
      for (const event of runs.flatMap(run => run.timeline.events)) event.details.length = 0;
      refreshFile('lectures', recordingFile(name), `${JSON.stringify({lab, runs})}\n`);
      for (const end of new Set([game.ahead.at(-1)!, ...game.endings])) {
        const {trace, ended, broken} = await game.preview(end);
        expect(passedOverLines(acts, trace)).to.deep.equal([]);
        expect((ended ?? broken?.result)?.verdict).to.equal(undefined);
      }
      expect(Object.keys(remarks).length).to.be.at.least(acts.length / 3);
      const stale = describeStale('lectures', recordingFile(name));
      const recorded = readRecording(name).runs;
      expect(recorded.map(run => run.stops), stale).to.deep.equal(runs.map(run => run.stops));
      expect(statesAtStops(recorded), stale).to.deep.equal(statesAtStops(runs));
    });
  }

  it('loses its leader twice to the half-failed switch, as the captions say', () => {
    const {timeline, stops} = readRecording('half-failed-switch').runs[0]!;
    const leadersAt = (caption: string): readonly string[] => {
      const {atMs} = stops.find(stop => stop.remark.includes(caption))!;
      const {event} = cursorAtTime(timeline, atMs);
      return timeline.boxes
        .filter(box => stateAt(box, event).look === 'leading')
        .map(box => `${box.name} in term ${stateAt(box, event).term}`);
    };
    expect(leadersAt('S3 leads')).to.deep.equal(['S3 in term 1']);
    expect(leadersAt('S3 steps down')).to.deep.equal([]);
    expect(leadersAt('S3 wins term 3')).to.deep.equal(['S3 in term 3']);
    expect(leadersAt('gone again')).to.deep.equal([]);
    expect(leadersAt('Writes work again')).to.deep.equal(['S3 in term 5']);
  });

  it('refuses the stale server in the introduction, and loses no order', () => {
    const {timeline, stops} = readRecording('raft-in-five-minutes').runs[0]!;
    const serversAt = (caption: string): readonly string[] => {
      const {atMs} = stops.find(stop => stop.remark.includes(caption))!;
      const states = timeline.boxes.map(box => stateAt(box, cursorAtTime(timeline, atMs).event));
      return states.map(state => `${state.role} ${state.commitIndex}`);
    };
    expect(serversAt('without S3')).to.deep.equal(['leader 2', 'follower 2', 'crashed 1']);
    expect(serversAt('says no')).to.deep.equal(['crashed 2', 'follower 2', 'candidate 0']);
    expect(serversAt('That is Raft')).to.deep.equal(['follower 3', 'leader 3', 'follower 3']);
  });

  it('is a recording while nothing is written', async () => {
    for (const name of LECTURES.keys()) {
      const chosen = await chooseLecture(name, {subject: findSubject('skeleton'), host});
      expect(chosen, name).to.have.property('reason').that.matches(/after lab \d/);
    }
  });

  it('runs on code that can play it', async () => {
    expect(await chooseLecture('figure-8', reference)).to.have.nested.property('story.lab', 5);
  });

  it('is a recording, with the way to the failure, if the code breaks a rule', async () => {
    const subject = layOver(allMutants().find(({id}) => id === 'R9-commits-earlier-terms')!);
    expect(await chooseLecture('figure-8', {subject, host}))
      .to.have.property('reason').that.matches(/fails [^]* play figure-8 --mine$/);
  });

  it('is a recording if the captions would be false, though no rule breaks', async () => {
    const subject = layOver({
      id: 'lecture-never-commits', mistake: 'Commits nothing.', lab: 4, file: 'commit.ts',
      caughtBy: [], says: /./, edits: [{
        find: 'export function advanceCommitIndex(',
        replace: 'export function advanceCommitIndex(): void {}\nexport function unused(',
      }],
    });
    expect(await chooseLecture('figure-8', {subject, host}))
      .to.have.property('reason').that.includes('so S1 commits index 3');
  });
});
