/** The kit reaches Moodle as the machine is set up to. The site and the proxy are on loopback. */
import {expect} from 'chai';
import {execFile} from 'node:child_process';
import {once} from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import path from 'node:path';
import {promisify} from 'node:util';
import {skipBecause} from '../../skip';
import {TOKEN} from './recorded-moodle';

const PEM = path.join(__dirname, 'loopback.pem');
const TRUSTING = {NODE_EXTRA_CA_CERTS: PEM};
const SCRIPT = `require('./harness/host/register.js');
  const {connect} = require('./harness/gradebook/moodle/site.ts');
  Promise.try(() => connect(process.argv[1], '${TOKEN}').call('core_webservice_get_site_info'))
    .then(({release}) => console.log(release), error => console.log(error.message));`;

function portOf(server: net.Server): number {
  return (server.address() as net.AddressInfo).port;
}

/** Node.js reads some of these variables only when it starts. */
async function askRelease(root: string, variables: Record<string, string>): Promise<string> {
  const others = Object.entries(process.env)
    .filter(([name]) => !/proxy|_CA_?|SSL_CERT|NODE_OPTIONS/i.test(name));
  const {stdout} = await promisify(execFile)(process.execPath,
    ['-e', SCRIPT, `${root}/course/view.php?id=2`],
    {env: {...Object.fromEntries(others), ...variables}});
  return stdout.trim();
}

describe('the way to Moodle', () => {
  const answer: http.RequestListener = (_request, response) => response.end('{"release":"5.3"}');
  const pem = fs.readFileSync(PEM);
  const site = https.createServer({key: pem, cert: pem}, answer);
  const plainSite = http.createServer(answer);
  const proxy = http.createServer((_request, response) => response.writeHead(400).end());
  let seenByProxy = '';
  let root: string;
  let proxyHost: string;
  before(async () => {
    proxy.on('request', ({url}) => seenByProxy += url);
    proxy.on('connect', ({url, headers}, socket) => {
      seenByProxy += `CONNECT ${url}`;
      if (headers['proxy-authorization']) return void socket.end('HTTP/1.1 407 No\r\n\r\n');
      const inner = net.connect(portOf(site), '127.0.0.1');
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      socket.on('data', chunk => seenByProxy += chunk).pipe(inner).pipe(socket);
      for (const end of [socket, inner]) end.on('error', () => end.destroy());
    });
    await Promise.all([site, plainSite, proxy]
      .map(server => once(server.listen(0, '127.0.0.1'), 'listening')));
    root = `https://127.0.0.1:${portOf(site)}`;
    proxyHost = `127.0.0.1:${portOf(proxy)}`;
  });
  beforeEach(() => { seenByProxy = ''; });
  after(() => {
    for (const server of [site, plainSite, proxy]) server.close().closeAllConnections();
  });

  for (const scheme of ['http://', '']) {
    it(`goes through the proxy ${scheme}HOST, which cannot read the token`, async () => {
      const variables = {...TRUSTING, HTTPS_PROXY: scheme + proxyHost};
      expect(await askRelease(root, variables)).to.equal('5.3');
      expect(seenByProxy).to.include(`CONNECT 127.0.0.1:${portOf(site)}`).and.not.include(TOKEN);
    });
  }

  it('obeys NO_PROXY', async () => {
    const variables = {...TRUSTING, HTTPS_PROXY: proxyHost, NO_PROXY: '127.0.0.1'};
    expect(await askRelease(root, variables)).to.equal('5.3');
    expect(seenByProxy).to.equal('');
  });

  it('gives no plain request to a proxy, even if Node.js is told to', async () => {
    const variables = {HTTP_PROXY: `http://${proxyHost}`, NODE_USE_ENV_PROXY: '1'};
    expect(await askRelease(`http://127.0.0.1:${portOf(plainSite)}`, variables)).to.equal('5.3');
    expect(seenByProxy).to.equal('');
  });

  it('names a proxy that refuses or is misspelled, and never its password', async () => {
    expect(await askRelease(root, {HTTPS_PROXY: `http://me:secret@${proxyHost}`}))
      .to.match(/407.*check the proxy in HTTPS_PROXY/).and.not.include('secret');
    expect(await askRelease(root, {HTTPS_PROXY: 'http://me:secret@127.0.0.1:port'}))
      .to.include('HTTPS_PROXY holds no usable address').and.not.include('secret');
  });

  it('refuses an unknown authority, and names the variable that helps', async () => {
    expect(await askRelease(root, {})).to.match(/does not trust.*NODE_EXTRA_CA_CERTS/);
  });

  it('trusts the authorities that the system trusts', async function () {
    if (process.platform !== 'linux') skipBecause(this, 'only Linux takes them from a variable');
    expect(await askRelease(root, {SSL_CERT_FILE: PEM})).to.equal('5.3');
  });
});
