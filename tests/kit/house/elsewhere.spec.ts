/** The kit's container and its workflow fit what the kit promises, and name what is there. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {parse} from 'yaml';
import {NODE_LINES} from '../../../harness/tools/versions/versions';
import {root} from '../../../harness/host/register.js';

const textOf = (file: string): string => fs.readFileSync(path.join(root, file), 'utf8');

interface Container {
  readonly image: string;
  readonly updateContentCommand: string;
  readonly portsAttributes: Readonly<Record<string, {readonly onAutoForward: string}>>;
}

describe('the container for editors elsewhere', () => {
  const {config, error} = ts.parseConfigFileTextToJson('devcontainer.json',
    textOf('.devcontainer/devcontainer.json')) as {config: Container; error?: ts.Diagnostic};

  it('has the version of Node.js that the handout asks for, and its packages', () => {
    expect(error).to.equal(undefined);
    const [, line] = /We recommend Node\.js (\d+)/.exec(textOf('HANDOUT.md'))!;
    expect(config.image).to.match(new RegExp(`/javascript-node:\\d+-${line}-\\w+$`));
    expect(config.updateContentCommand).to.equal('npm ci');
  });

  it('keeps the servers of a cluster to itself', () => {
    const [, first] = /redis-cli -c -p (\d+)/.exec(textOf('HANDOUT.md'))!;
    const ranges = Object.keys(config.portsAttributes).map(range => range.split('-').map(Number));
    expect(ranges.map(([start]) => start)).to.include(Number(first));
    expect(Object.values(config.portsAttributes).map(({onAutoForward}) => onAutoForward))
      .to.deep.equal(['ignore', 'ignore']);
  });
});

interface Step {
  readonly uses?: string;
  readonly run?: string;
  readonly if?: string;
}

interface Workflow {
  readonly permissions: unknown;
  readonly jobs: {readonly test: {
    readonly strategy: {readonly matrix: {
      readonly system: readonly string[]; readonly node: readonly string[];
      readonly include: readonly {readonly system: string; readonly node: string}[];
    }};
    readonly steps: readonly Step[];
  }; readonly check: {readonly steps: readonly Step[]}};
}

describe('the workflow that tests the kit', () => {
  const {permissions, jobs: {test, check}} =
    parse(textOf('.github/workflows/test.yml')) as Workflow;

  it('tries each system and each line of Node.js', () => {
    const {system, node, include} = test.strategy.matrix;
    expect(system).to.deep.equal(['ubuntu-latest', 'windows-latest', 'macos-latest']);
    expect([...node, ...include.map(one => one.node)].sort()).to.deep.equal(NODE_LINES);
  });

  it('runs the README\'s commands, and may only read', () => {
    const everywhere = test.steps.filter(step => step.if === undefined);
    const commands = everywhere.flatMap(({run}) => run ?? []);
    expect(textOf('README.md')).to.include(`\n${commands.join(' && ')}\n`);
    expect(permissions).to.deep.equal({contents: 'read'});
  });

  it('grades the samples on macOS and Windows, and checks their points', () => {
    const step = test.steps.find(({if: condition}) => condition === 'runner.os != \'Linux\'');
    expect(step?.run).to.equal('npm start\nnpx mocha tests/kit/grade/samples.long.spec.ts\n');
  });

  it('checks types and style', () => {
    expect(check.steps.flatMap(({run}) => run ?? [])).to.deep.equal(['npm ci', 'npm run check']);
  });

  it('uses the same actions as the workflows for grading', () => {
    const examples = textOf('docs/examples/github-matrix.yml');
    for (const {uses} of test.steps) if (uses !== undefined) expect(examples).to.include(uses);
  });
});
