/** The development container has the handout's Node.js, and forwards no port of a cluster. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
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
    const [, line] = /You need only Node\.js (\d+)/.exec(textOf('HANDOUT.md'))!;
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
