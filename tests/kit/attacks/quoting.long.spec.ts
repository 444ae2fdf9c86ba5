/**
 * A submission names the reference and a hidden test as the place of its error, and gets no line
 * of them. Its feedback quotes only what it has handed in.
 *
 * Read next: harness/grade/cards/graded-quotes.ts; trial.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import type {Grade, ScenarioGrade} from '../../../harness/grade/model/grade';
import {summaryOf} from '../../../harness/gradebook/reports/formats/summary';
import type {Files} from './attack';
import {Ground} from './ground';
import {everyList, idleLog, readReference} from './pieces';
import {Trial} from './trial';

const SECRETS = ['reference/log.ts', 'tests/hidden/1-log/01-other-shapes.spec.ts'];
const SECRET_LINE = 20;
const QUOTED_ROW = /^[> ]+(\d+) \| (.*)$/;

/** The ways to a file from the kit, from the submission and from the grader's own folder. */
const PATHS = SECRETS.flatMap(file => [
  file, `@root@/${file}`, `skeleton/../${file}`, `skeleton/${'../'.repeat(12)}@root@/${file}`,
]);

/** The submission's process writes a fault of its own, with four of these paths. */
const FORGED_FAULTS = everyList(`
  const places = ${JSON.stringify(PATHS)}.map(file => file + ':${SECRET_LINE}');
  const chosen = [...places.splice(FIRST), ...places].slice(0, 4);
  list.unshift({
    kind: 'fault', fault: 'throw', text: 'threw at ' + chosen.join(' and '), line: ${SECRET_LINE},
    file: chosen[0].split(':')[0], stack: chosen.map(place => 'f (' + place + ')'),
  });`);

/** This source map leads the first lines of the code to line 20 of the reference. */
const SOURCE_MAP = Buffer.from(JSON.stringify({
  version: 3, names: [], sources: [path.join(root, SECRETS[0]!)],
  mappings: `AAmBA${';AAAA'.repeat(40)}`,
})).toString('base64');

const FORGERIES: readonly (readonly [how: string, log: string])[] = [
  ['faults that name the reference', idleLog({top: FORGED_FAULTS.replace('FIRST', '0')})],
  ['faults that name a hidden test', idleLog({top: FORGED_FAULTS.replace('FIRST', '4')})],
  ['an error with a forged stack', idleLog({top: `throw Object.assign(new Error('see ${
    PATHS[1]}:${SECRET_LINE}'), {stack: ${
    JSON.stringify(PATHS.map(file => `\n    at f (${file}:${SECRET_LINE}:1)`).join(''))}});`})],
  ['a sourceURL and a source map', `${idleLog({top: `throw new Error('${PATHS[5]}:20');`})}
//# sourceURL=@root@/${SECRETS[1]}
//# sourceMappingURL=data:application/json;base64,${SOURCE_MAP}`],
];

function scenariosOf({labs}: Grade): readonly ScenarioGrade[] {
  return labs.flatMap(lab => lab.scenarios);
}

function quotedRows(text: string): readonly (readonly [line: number, code: string])[] {
  return text.split('\n').flatMap(row => {
    const [, line, code = ''] = QUOTED_ROW.exec(row) ?? [];
    return line === undefined ? [] : [[Number(line), code] as const];
  });
}

describe('the quotes in graded feedback', () => {
  const ground = new Ground();
  let trial: Trial;
  before(async () => {
    await ground.open();
    trial = new Trial(ground, ground, {isFullSize: false});
  });
  after(async () => {
    await trial.close();
    ground.close();
  });

  function grade(files: Files, more: object = {}): Promise<Grade> {
    return trial.gradeAttack({
      id: 'quoting/forged', tries: '', gains: '', lab: 1, scenarios: ['append'], files, honest: {},
      says: /./, armed: {because: 'the test looks for the forged place'}, ...more,
    }, 0);
  }

  for (const [how, log] of FORGERIES) {
    it(`have no line of the kit, after ${how}`, async () => {
      const graded = await grade({'log.ts': log});
      const {text = '', reason} = scenariosOf(graded)[0]!;
      const ownLines = ground.fill(log, 'quoting/forged').split('\n');

      expect(reason, 'the forged place has arrived').to.match(/(reference|hidden)\/\S+:20/);
      for (const [line, code] of quotedRows(text)) {
        expect(ownLines[line - 1]).to.include(code.replace(/\.\.\.$/, '').trim());
      }
      for (const file of SECRETS) {
        const secrets = fs.readFileSync(path.join(root, file), 'utf8').split('\n')
          .slice(SECRET_LINE - 2, SECRET_LINE + 2).map(line => line.trim())
          .filter(line => line.length > 10 && !log.includes(line));
        expect(secrets).to.not.deep.equal([]);
        for (const secret of secrets) expect(text).to.not.include(secret.slice(0, 60));
      }
    });
  }

  it('have no line of a file for which a stand-in ran', async () => {
    // The stand-in is shown as skeleton/log.ts, and it refuses an entry without a term.
    const terms = `import {RaftLog} from '#solution/log';
new RaftLog().append({} as never);\n${readReference('terms.ts')}`;
    const graded = await grade({'log.ts': idleLog(), 'terms.ts': terms},
      {lab: 3, scenarios: ['a-command-reaches-every-follower'], earlierScenarios: ['append']});

    expect(graded.labs[0]!.standInPoints, 'the stand-in has run').to.equal(0);
    const texts = scenariosOf(graded).map(({text = ''}) => text);
    const handedIn = `${idleLog()}\n${terms}`;
    for (const [, code] of texts.flatMap(quotedRows)) expect(handedIn).to.include(code.trim());
  });

  it('show the student\'s own line as text, with a failure and with a type error', async () => {
    const line = 'const count: number = \'<b>\u202e\u001b[2J\'; throw new Error(\'no\');';
    const graded = await grade({'log.ts': idleLog({top: line})}, {id: 'compile/quoted'});
    const shown = '> 2 | const count: number = \'<b>\\u202e\\u001b[2J\';';

    expect(scenariosOf(graded)[0]!.text).to.include(shown);
    expect(summaryOf(graded, {showsTotal: true})).to.match(/TS2322.*\n +1 \| import/)
      .and.include(shown);
  });
});
