/**
 * Staff who enter the stories of drawn-stories.ts. Each command must leave the model's points.
 *
 * Read next: line-desk.ts; laws/any-old-file.long.spec.ts.
 */
import {expect} from 'chai';
import path from 'node:path';
import {CLAIMANTS, LineModel, SENDERS} from '../laws/line-model';
import type {Line, LineCell} from '../laws/line-model';
import {commitAll, git} from './course-clones';
import type {Story} from './drawn-stories';
import {idOf} from './event-files';
import {CLASS, LineDesk, readLinePoints} from './line-desk';
import type {Office} from './line-desk';
import {expectListSkips, expectRosterSkips} from './named-skips';

interface GivenFile {
  readonly name: string;
  readonly lines: readonly Line[];
}

/** Each clone has its own model, which lacks what it has not pulled. */
interface Clone {
  readonly desk: LineDesk;
  model: LineModel;
}

/** Each value of a term is new, and the values go both up and down. */
const VALUE_STEP = 7;
const VALUE_COUNT = 37;
/** Only a roster says whose these submissions are. Their appeals come under their ids. */
const NAMELESS = SENDERS.filter(who => who % 2 === 0);

export class StoryStaff {
  private readonly home: Clone;
  private readonly files: GivenFile[] = [];
  private lineCount = 0;

  constructor(private readonly office: Office) {
    const desk = new LineDesk(office, path.join(office.root, 'course'), NAMELESS);
    this.home = {desk, model: new LineModel()};
  }

  async begin(): Promise<void> {
    await this.home.desk.begin();
    const times = SENDERS.slice(0, 5).map(who => this.makeLine('time', who));
    const owner = {...this.makeLine('owner', CLAIMANTS[0]), value: CLAIMANTS[0]};
    await this.give(this.home, {name: 'roster', lines: [...times, owner]});
    for (const cell of ['midterm', 'adjustment'] as const) {
      await this.give(this.home, {name: cell, lines: [0, 1].map(who => this.makeLine(cell, who))});
    }
  }

  /** Returns whether the old file contradicted the story's appeal when it was given. */
  async enter(story: Story): Promise<boolean> {
    const {home} = this;
    const files = this.files.filter(({lines}) => lines.some(({cell}) => cell === story.cell) &&
      lines.every(line => home.model.lines.includes(line)));
    const file = files[story.file % files.length]!;
    const lines = file.lines.filter(({cell}) => cell === story.cell);
    const line = lines[story.line % lines.length]!;
    if (story.plot.startsWith('clone')) await this.workApart(story, file, line);
    else if (story.plot === 'plain') await this.appeal(story, file, line);
    else return this.appealAndUndo(story, file, line);
    await this.passTime(story);
    await this.giveAgain(home, story, file);
    return home.model.isChanged(line);
  }

  private async appealAndUndo(story: Story, file: GivenFile, line: Line): Promise<boolean> {
    const {home} = this;
    await this.passTime(story);
    const appeal = await this.appeal(story, file, line);
    if (appeal === undefined) return false;
    const number = await home.desk.findLastChange();
    // A grading cannot be undone once its lab was graded again.
    const givesFirst = story.plot === 'undo last' && file.lines[0]!.cell !== 'time';
    const conflicts = givesFirst && home.model.isChanged(line);
    if (givesFirst) await this.giveAgain(home, story, file);
    await home.desk.run('undo', number);
    home.model = home.model.without(appeal);
    expectPoints(home);
    await this.giveAgain(home, story, file);
    return conflicts;
  }

  private async workApart(story: Story, file: GivenFile, line: Line): Promise<void> {
    const {home, office} = this;
    const ours = home.desk.course;
    const theirs = path.join(office.root, `clone-${office.diary.length}`);
    git(ours, 'init', '-q');
    commitAll(ours);
    git(ours, 'clone', '-q', '.', theirs);
    const clone = {desk: new LineDesk(office, theirs, NAMELESS), model: home.model};
    await clone.desk.run('report');
    if (story.plot === 'clone gives last') await this.appeal(story, file, line);
    await this.giveAgain(clone, story, file);
    if (story.plot === 'clone gives first') await this.appeal(story, file, line);
    for (const folder of [ours, theirs]) commitAll(folder);
    git(ours, 'pull', '-q', '--no-edit', '--no-rebase', theirs);
    office.diary.push('course: git pull');
    await home.desk.run('report');
    home.model = home.model.with(...clone.model.lines);
    expectPoints(home);
    const isSkipped = story.plot === 'clone gives last' && line.cell === 'time';
    await expectRosterSkips(home.desk, isSkipped && home.model.isChanged(line) ? [line] : []);
  }

  private async passTime({meanwhile}: Story): Promise<void> {
    const {desk} = this.home;
    if (meanwhile === 'compact') await desk.run('compact');
    if (meanwhile === 'new zone') await desk.changeZone();
    expectPoints(this.home);
  }

  /** Returns the new decision. The owner changes only once, so a second appeal makes none. */
  private async appeal(story: Story, file: GivenFile, old: Line): Promise<Line | undefined> {
    const {home} = this;
    const history = home.model.listHistory(old.cell, old.who);
    if (old.cell === 'owner' && history.length > 1) return undefined;
    if (story.way === 'corrected file' || story.way === 'further list') {
      return this.appealByFile(story, file, old);
    }
    const fresh = this.makeLine(old.cell, old.who);
    const [first, last] = [history[0]!.value, history.at(-1)!.value];
    const goesBack = story.goesBack && old.cell !== 'adjustment' && first !== last;
    const isTyped = story.way === 'command' || story.way === '--at';
    const line: Line =
      {...fresh, ...goesBack && {value: first}, effect: isTyped ? fresh.effect : 'sets'};
    if (isTyped) await home.desk.type(line);
    else await (story.way === 'sheet' ? home.desk.markInSheet(line) : home.desk.markOnPage(line));
    home.model = home.model.with(line);
    expectPoints(home);
    return line;
  }

  /** `--replace` needs a list's line that still stands, so otherwise staff add points. */
  private async appealByFile(story: Story, file: GivenFile, old: Line): Promise<Line> {
    const {model} = this.home;
    const replaces = old.effect !== 'sets' && story.way === 'corrected file' &&
      model.listStanding(old.cell, old.who).some(({reason}) => reason === old.reason);
    const line: Line = {
      ...this.makeLine(old.cell, old.who),
      ...old.cell === 'owner' && {value: CLAIMANTS[1]},
      ...replaces && {reason: old.reason, effect: 'replaces'},
    };
    const lines = correctOwner(file.lines.map(one => (one === old ? line : one)), model);
    const options = {sets: [], adds: ['--add'], replaces: ['--replace']}[line.effect];
    await this.give(this.home, {name: file.name, lines}, ...options);
    return line;
  }

  /** This is the law. The model knows only the further student's line, so nobody else may move. */
  private async giveAgain(clone: Clone, story: Story, file: GivenFile): Promise<void> {
    const {desk, model} = clone;
    const {cell} = file.lines[0]!;
    const who = SENDERS.find(one => story.hasFurtherStudent &&
      model.listHistory(cell, one).length === 0 &&
      (cell === 'time' || model.listHistory('time', one).length > 0));
    const lines = [...file.lines, ...who === undefined ? [] : [this.makeLine(cell, who)]];
    const name = story.isRenamed ? `${file.name} (${this.files.length})` : file.name;
    if (lines.some(line => line.cell === 'owner' && model.isChanged(line))) {
      const {code, err} = await desk.attempt(...desk.writeFile(name, lines));
      expect(code, `an earlier owner must stop the command\n${err}`).to.equal(2);
      expect(err).to.include('homework').and.include(idOf(CLAIMANTS[0])).and.include('--anyway');
      await desk.run('report');
      expectPoints(clone);
    }
    await this.give(clone, {name, lines: correctOwner(lines, model)});
  }

  private async give(clone: Clone, file: GivenFile, ...options: readonly string[]): Promise<void> {
    const {desk, model} = clone;
    const printed = await desk.run(...desk.writeFile(file.name, file.lines), ...options);
    this.files.push(file);
    clone.model = model.with(...file.lines);
    expectPoints(clone, printed);
    const skipped = file.lines.filter(line => model.isChanged(line));
    if (file.lines[0]!.cell === 'time') await expectRosterSkips(desk, skipped);
    else expectListSkips(printed, skipped);
  }

  private makeLine(cell: LineCell, who: number): Line {
    const number = 1 + VALUE_STEP * this.lineCount++ % VALUE_COUNT;
    const reason = `reason ${this.lineCount}`;
    if (cell === 'adjustment') return {cell, who, value: -number / 20, reason, effect: 'adds'};
    return {cell, who, value: number, reason, effect: 'sets'};
  }
}

function correctOwner(lines: readonly Line[], model: LineModel): readonly Line[] {
  return lines.map(line => (line.cell === 'owner' && model.isChanged(line)
    ? model.listStanding('owner', line.who)[0]! : line));
}

function expectPoints({desk, model}: Clone, printed = ''): void {
  const shown = readLinePoints(desk.course);
  for (const who of CLASS) {
    expect(shown[who], `the points of ${idOf(who)}\n${printed}`)
      .to.deep.equal(model.computePoints(who));
  }
}
