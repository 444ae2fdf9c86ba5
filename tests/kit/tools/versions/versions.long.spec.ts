/** How versions of Node.js are got from a registry, and how what ran on them is judged. */
import {expect} from 'chai';
import fs from 'node:fs';
import http from 'node:http';
import type {AddressInfo} from 'node:net';
import os from 'node:os';
import path from 'node:path';
import {gzipSync} from 'node:zlib';
import {Binaries, PACKAGE} from '../../../../harness/tools/versions/versions-binaries';
import {allContained, judge, sameGrade} from '../../../../harness/tools/versions/versions-checks';
import type {Sampled} from '../../../../harness/tools/versions/versions-checks';
import {ATTACKS_BY_NODE} from '../../../../harness/tools/versions/versions-sizes';
import {sealFolder} from '../../../../harness/system/cache-folder';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import type {Ran} from '../../../../harness/system/processes/run-command';
import {allAttacks} from '../../attacks/trial';
import {tarOf} from '../../grade/intake/archives';
import {flotilla} from '../../cli/run-flotilla';

/** A package whose program says that it is this version. */
async function packed(version: string): Promise<Buffer> {
  return gzipSync(await tarOf([
    {name: 'package/package.json', text: JSON.stringify({name: PACKAGE, version})},
    {name: 'package/include/node.h', text: ''},
    {name: 'package/bin/node', mode: 0o755, text: `#!/bin/sh\necho v${version}\n`},
  ]));
}

/** A registry with a few versions. */
class Registry {
  private readonly server = http.createServer((request, response) => {
    const url = request.url ?? '';
    const version = /-(\d+\.\d+\.\d+)\.tgz$/.exec(url)?.[1];
    if (version !== undefined) void packed(version).then(bytes => response.end(bytes));
    else if (url === `/${PACKAGE}`) response.end(JSON.stringify(this.listed()));
    else response.writeHead(404).end('{}');
  });

  constructor(private readonly versions: readonly string[]) {}

  async open(): Promise<void> {
    await new Promise<void>(done => { this.server.listen(0, '127.0.0.1', done); });
    process.env['npm_config_registry'] = this.url;
  }

  close(): Promise<void> {
    this.server.closeAllConnections();
    return new Promise(done => { this.server.close(() => done()); });
  }

  private get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/`;
  }

  private listed(): object {
    const entries = this.versions.map(version => [version, {
      name: PACKAGE, version, dist: {tarball: `${this.url}${PACKAGE}-${version}.tgz`},
    }] as const);
    return {
      name: PACKAGE, 'dist-tags': {latest: this.versions.at(-1)},
      versions: Object.fromEntries(entries),
    };
  }
}

describe('versions of Node.js', () => {
  const isWindows = process.platform === 'win32';
  const inherited = {...process.env};
  let scratch = '';
  let folder = '';
  let registry: Registry;
  const told: string[] = [];
  const tell = (line: string): void => { told.push(line); };

  before(() => {
    scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-registry-'));
    process.env['npm_config_cache'] = path.join(scratch, 'npm');
    folder = path.join(scratch, 'node');
  });
  beforeEach(async () => {
    registry = new Registry(['26.13.1', '28.9.0', '28.10.0', '28.10.1', '28.11.0-rc.1']);
    await registry.open();
    told.length = 0;
  });
  afterEach(() => registry.close());
  after(() => {
    for (const name of ['npm_config_cache', 'npm_config_registry']) {
      if (inherited[name] === undefined) delete process.env[name];
      else process.env[name] = inherited[name];
    }
    removeFolder(scratch);
  });

  it('are at an end of their lines, and are fetched once', async function fetched() {
    // There a program is no script.
    if (isWindows) this.skip();
    const binaries = new Binaries(['28', '26.13'], folder);
    expect(await binaries.get('28', tell))
      .to.deep.equal({version: '28.10.1', program: path.join(folder, '28.10.1/node')});
    expect((await binaries.get('26.13', tell)).version).to.equal('26.13.1');
    expect(told).to.deep.equal(['fetching Node.js 28.10.1', 'fetching Node.js 26.13.1']);
    expect(fs.readdirSync(folder).sort()).to.deep.equal(['26.13.1', '28.10.1']);
    expect(fs.readdirSync(path.join(folder, '28.10.1'))).to.have.members(['.checksum', 'node']);

    expect((await new Binaries(['28'], folder).get('28', tell)).version).to.equal('28.10.1');
    expect(told).to.have.length(2);

    fs.appendFileSync(path.join(folder, '28.10.1/node'), '# damage');
    await binaries.get('28', tell);
    expect(told.slice(2)).to.deep.equal(['fetching Node.js 28.10.1']);

    expect((await binaries.get('28', tell, 'oldest')).version).to.equal('28.9.0');
  });

  it('that are nowhere are named, with the reason', async () => {
    const error = await new Binaries(['30'], folder).get('30', tell).catch(caught => caught);
    expect(error).to.include({
      message: `there is no ${PACKAGE}@30 in the registry`, isOffline: false,
    });
  });

  it('are taken from here if no registry answers, and missed if they are not here', async () => {
    await registry.close();
    const here = path.join(scratch, 'here');
    for (const version of ['28.9.0', '28.10.0', '2.40.0']) {
      fs.mkdirSync(path.join(here, version), {recursive: true});
      fs.writeFileSync(path.join(here, version, 'node'), `#!/bin/sh\necho v${version}\n`, {
        mode: 0o755,
      });
      sealFolder(path.join(here, version));
    }
    const binaries = new Binaries(['28', '30'], here);
    if (!isWindows) expect((await binaries.get('28', tell)).version).to.equal('28.10.0');
    const error = await binaries.get('30', tell).catch(caught => caught);
    expect(error).to.include({isOffline: true});
    expect(String(error)).to.match(/the registry does not answer: .*ECONNREFUSED/);
  });

  it('are refused in one line if the kit cannot run on them', () => {
    for (const [word, why] of [
      ['24', /^flotilla: Node\.js 24 is too old for the kit: name 26 or later\n$/],
      ['25.11.0', /^flotilla: Node\.js 25\.11\.0 is too old .*\n$/],
      ['lts', /^flotilla: a line of Node\.js is a number such as 26 or 26\.4, not "lts"\n$/],
    ] as const) {
      const {code, out, err} = flotilla(['versions', word]);
      expect({code, out}).to.deep.equal({code: 2, out: ''});
      expect(err).to.match(why);
    }
  });
});

describe('what ran on a version of Node.js', () => {
  const ran = (output: string, code: number | null = 0): Ran =>
    ({command: 'node x.js', code, output, seconds: 1});

  it('has passed if it says so, ends well and warns of nothing', () => {
    const judged = (text: string, code?: number): object =>
      judge(ran(text, code), /^(\d+) passed, 0 failed$/m, 'passed');
    expect(judged('\n75 passed, 0 failed\n')).to.deep.equal({state: 'passed', said: '75 passed'});
    expect(judged('\n75 passed, 0 failed\n', 1)).to.include({state: 'failed'});
    expect(judged('\n74 passed, 1 failed\n')).to.deep.equal({
      state: 'failed', said: 'FAILED',
      why: 'node x.js\n  ended with code 0:\n  \n  74 passed, 1 failed',
    });
    const warning = '(node:12) [DEP0190] DeprecationWarning: Passing args to a child process';
    expect(judged(`${warning}\n75 passed, 0 failed\n`))
      .to.deep.equal({state: 'failed', said: 'a warning', why: `node x.js\n  ${warning}`});
  });

  it('has the score and the sandbox that it has elsewhere', () => {
    const graded = (points: number, tier: 1 | 4): Sampled =>
      ({by: `Node.js of ${points}`, points, sandbox: {tier, name: 'a name', isSecure: tier === 1}});
    expect(sameGrade(graded(7, 1), graded(7, 1)))
      .to.deep.equal({state: 'passed', said: '7 points, tier 1'});
    expect(sameGrade(graded(6, 1), graded(7, 1))).to.deep.equal({
      state: 'failed', said: '6 points, tier 1',
      why: 'Node.js of 6: 6 points, tier 1; Node.js of 7: 7 points, tier 1',
    });
    expect(sameGrade(graded(7, 4), graded(7, 1))).to.include({state: 'failed'});
    expect(sameGrade(graded(7, 4), graded(7, 4))).to.deep.equal({
      state: 'skipped', said: '7 points, tier 4',
      why: 'there is no secure sandbox here, only tier 4: a name',
    });
    expect(sameGrade(graded(7, 1), ran('no grade', 3))).to.include({state: 'failed'});
  });

  it('has contained its attacks, or says what was not tried', () => {
    expect(allContained(ran('\n  15 of 15 contained\n')))
      .to.deep.equal({state: 'passed', said: '15 contained'});
    expect(allContained(ran('\n  2 of 15 contained; 13 need a sandbox, and there is none\n')))
      .to.deep.equal({
        state: 'skipped', said: '2 contained', why: '13 need a sandbox, and there is none',
      });
    expect(allContained(ran('\n  14 of 15 contained\n', 1))).to.include({state: 'failed'});
  });
});

describe('the attacks that each version of Node.js gets', () => {
  it('are among the kit\'s attacks', () => {
    expect(allAttacks().map(({id}) => id)).to.include.members([...ATTACKS_BY_NODE]);
  });
});
