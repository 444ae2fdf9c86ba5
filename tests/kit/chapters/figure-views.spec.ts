/** A figure shows its partition, its flaw, and the names that its chapter uses. */
import {expect} from 'chai';
import {listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import {drawTimeDiagram} from '../../../harness/feedback/picture/time-diagram';
import {ARRIVED} from '../../../harness/feedback/picture/timeline';
import type {FigureData} from '../../../harness/tutor/player/figure-data';
import {drawStill} from '../../../harness/tools/figures/draw-still';

function readRecording(folder: string, name: string): FigureData {
  return JSON.parse(readKitFile(`labs/${folder}/figures/${name}.json`)) as FigureData;
}

function readAllRecordings(): readonly FigureData[] {
  return listKitFiles('labs')
    .filter(file => /\/figures\/.*\.json$/.test(file))
    .map(file => JSON.parse(readKitFile(file)) as FigureData);
}

function drawShownStep(folder: string, name: string): string {
  const data = readRecording(folder, name);
  return drawStill(data, data.step);
}

describe('a figure', () => {
  it('has a wall only while no message gets across', () => {
    const data = readRecording('book', 'two-sides');
    expect(drawStill(data, data.step)).to.include('partition');
    expect(drawStill(data, data.stops.length - 1), 'healed').not.to.include('partition');
    expect(drawShownStep('book', 'deaf-leader'), 'one direction').not.to.include('partition');
    expect(drawShownStep('book', 'outage'), 'one link').not.to.include('partition');
  });

  it('says whether its Raft is broken', () => {
    expect(drawShownStep('4-commit', 'old-entry')).to.include('Broken Raft: ');
    expect(drawShownStep('4-commit', 'own-term')).not.to.include('Broken');
  });

  it('calls no client by its number', () => {
    const pictures = listKitFiles('labs').filter(file => /\/figures\/.*\.svg$/.test(file));
    expect(pictures.filter(file => />C\d\b/.test(readKitFile(file)))).to.deep.equal([]);
    const captions = readAllRecordings().flatMap(({stops}) => stops.map(stop => stop.remark));
    expect(captions.filter(caption => /\bC\d\b/.test(caption))).to.deep.equal([]);
  });

  it('does not give away how a message under way ends', () => {
    const picture = drawShownStep('9-paxos', 'ask-first');
    expect(picture).to.include('Accept 1:tea (under way)').and.not.to.include('learns');
  });

  it('draws a message as delivered only when it arrives', () => {
    for (const {diagram, timeline} of readAllRecordings()) {
      const deliveries = diagram?.rows.filter(({kind}) => kind === 'message' || kind === 'arrival');
      for (const {flight, event, text} of deliveries ?? []) {
        const {end} = timeline.flights[flight!]!;
        expect(end, text).to.include({event, fate: ARRIVED});
      }
    }
  });

  it('keeps the latest messages of a time diagram in a low window', () => {
    const {diagram} = readRecording('9-paxos', 'duel');
    const end = {event: Infinity, atMs: Infinity};
    const picture = String(drawTimeDiagram(diagram!, end, {width: 350, height: 200}));
    expect(picture).to.include('earlier messages').and.to.include('>learns tea<');
    expect(picture).not.to.include('>Prepare 1<');
  });
});
