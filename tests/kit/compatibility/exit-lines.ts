/**
 * The command lines whose exit codes each release records, and the folder in which they run.
 *
 * They run in this order, and a line may use the files of an earlier one. A new command needs a
 * line here. A release records only the lines of the commands that it has.
 * Read next: make/commands.ts; commands.long.spec.ts.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

/** The parser itself answers these, so every release records them. */
export const PARSER_LINES =
  ['--help', '--version', 'grade merge --help', 'nonsense', 'test log --nonsense'];

const WRONG_LINES = [
  'test nonsense', 'replay nonsense', 'coverage nonsense', 'cluster --servers 0', 'grade nowhere',
  'grade merge nowhere', 'grade-one nowhere', 'similarity nowhere', 'handout --labs nonsense',
  'mutants nonsense', 'bench nonsense', 'status --subject nowhere', 'explore nonsense',
  'run nowhere', 'hand-in nonsense', 'unpack nowhere', 'update nowhere', 'play nonsense',
  'quiz nonsense', 'hunt nonsense', 'snapshot nowhere nowhere', 'mapreduce nowhere',
  'go-test nowhere', 'hand-in-times nowhere nowhere',
  'go-labs nowhere', 'shards --port nonsense', 'shards move nonsense --port nonsense',
  'shards spread --port nonsense', 'learn class.csv', 'course', 'course release --course nowhere',
  'course grade 1 nowhere', 'course regrade --course nowhere', 'course merge nowhere',
  'course exam nowhere', 'course forget nobody', 'grade compact nowhere',
  'course withdraw nobody 1', 'course edit 1 --course nowhere', 'course replay nobody',
  'course confirm 4be07a --course nowhere', 'course excuse nobody 1 --course nowhere',
  'course upload 1 --course nowhere', 'course token --course nowhere',
  'course sheet 1 --course nowhere', 'course mark nowhere', 'course compact --course nowhere',
  'course open 1 --course nowhere', 'grade replay nobody --out nowhere',
  'grade history --out nowhere', 'grade undo --out nowhere', 'grade forget nobody --out nowhere',
  'gradescope --out autograder.zip --lab nonsense', 'languages --policy nowhere',
  'site site --labs nonsense', 'versions nonsense', 'soak nonsense',
  'grade class --policy class.csv --out refused',
];

const QUICK_LINES = [
  'test log --subject reference', 'test log --subject skeleton', 'soak log --seeds 1',
  'replay 1-append-s1-v0.1.0', 'replay 1-append-s1-v0.1.0 --subject skeleton',
  'status --subject blank', 'run throws.ts', 'similarity class', 'languages --packages',
  'hand-in 1 --subject solved --out hand-in.zip',
  'course new course --zone UTC --students class.csv --due 1=2026-01-10',
  'course status --course course', 'course history --course course',
];

/** These run only at full size. */
export const SLOW_LINES = [
  'coverage log --subject solved', 'coverage log --subject blank',
  'explore election --subject solved --elections 1 --commands 0 --crashes 0',
  'explore election --subject solved --states 10', 'soak election --seeds 1 --subject blank',
  'mapreduce class.csv --subject solved --out counted',
  'mapreduce class.csv --subject blank --out uncounted',
  'grade class --lab 1 --out results', 'grade merge results --out merged',
  'grade history --out results', 'grade compact results', 'grade undo --out results',
  'grade forget s1 --yes --out results',
  'grade class --lab 1 --shard 1/2 --out half', 'grade merge half --out incomplete',
  'grade-one class/s1 --lab 1 --format json --out s1.json',
  'handout --labs 1 --no-proof --out copy', 'gradescope --lab 1 --out autograder.zip', 'samples',
  'course grade 1 class --course course', 'course adjust s1 1 +1 bonus --course course',
  'course extend s1 1 2026-01-12 --course course', 'course undo --course course',
  'course report --course course', 'course regrade --dry-run --course course',
  'course forget s1 --yes --course course', 'unpack hand-in.zip --subject blank',
  'screenshot --out nowhere/picture.txt --browser nowhere',
];

export const EXIT_LINES = [...WRONG_LINES, ...QUICK_LINES, ...SLOW_LINES];

/** Makes a temporary folder with the files that the lines name. The caller removes it. */
export function makeFolderForLines(kit: string): string {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-exit-codes-'));
  const at = (name: string): string => path.join(folder, name);
  fs.cpSync(path.join(kit, 'reference'), at('solved'), {recursive: true});
  fs.cpSync(path.join(kit, 'skeleton'), at('blank'), {recursive: true});
  fs.cpSync(at('solved/log.ts'), at('class/s1/log.ts'));
  fs.cpSync(at('blank/log.ts'), at('class/s2/log.ts'));
  fs.writeFileSync(at('class.csv'), 'id,name\ns1,Ines Varga\ns2,Dara Fenn\n');
  fs.writeFileSync(at('throws.ts'), 'throw new Error(\'on purpose\');\n');
  return folder;
}
