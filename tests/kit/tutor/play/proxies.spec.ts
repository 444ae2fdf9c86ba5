/** The page of a game works behind every proxy, and pages of other sites get nothing from it. */
import {expect} from 'chai';
import http from 'node:http';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Game} from '../../../../harness/tutor/play/game';
import {PlayServer} from '../../../../harness/tutor/play/play-server';
import {proxiedAddress} from '../../../../harness/tutor/play/proxied-address';
import {findSubject} from '../../../../harness/scenario/subject';
import {PLACES, ReverseProxy} from './reverse-proxy';

type Headers = Readonly<Record<string, string>>;

interface Answered {
  readonly status: number;
  readonly text: string;
  readonly headers: http.IncomingHttpHeaders;
}

/** Headers that tell a server where a request is from, as browsers of today send them. */
const fetched = (site: string, mode: string, destination: string): Headers =>
  ({'sec-fetch-site': site, 'sec-fetch-mode': mode, 'sec-fetch-dest': destination});
const TYPED = fetched('none', 'navigate', 'document');
const SCRIPT = fetched('same-origin', 'cors', 'empty');
const FORM = fetched('same-origin', 'navigate', 'document');
const PAGE = {accept: 'text/html,application/xhtml+xml,*/*;q=0.8'};
const WAIT = 'line=10+ms+pass';

describe('the address of a game that the terminal prints', () => {
  const KEY = '0123456789abcdef0123456789abcdef';
  const rows: readonly {
    readonly place: string; readonly variables: Headers; readonly address: string | undefined;
  }[] = [
    {place: 'this machine', variables: {TERM: 'xterm'}, address: undefined},
    {place: 'Codespaces', address: 'https://ada-4j7-4321.app.github.dev/', variables: {
      CODESPACE_NAME: 'ada-4j7', GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN: 'app.github.dev',
    }},
    {place: 'code-server', address: 'https://code.example.org/proxy/4321/',
      variables: {VSCODE_PROXY_URI: 'https://code.example.org/proxy/{{port}}/'}},
    {place: 'code-server, port in the name', address: 'https://4321.code.example.org/',
      variables: {VSCODE_PROXY_URI: 'https://{{port}}.code.example.org'}},
    {place: 'code-server, a part of an address', address: undefined,
      variables: {VSCODE_PROXY_URI: './proxy/{{port}}'}},
    {place: 'JupyterHub', address: 'https://hub.example.edu/user/ada/proxy/4321/', variables: {
      JUPYTERHUB_PUBLIC_URL: 'https://hub.example.edu/user/ada/',
      JUPYTERHUB_SERVICE_PREFIX: '/user/ada/',
    }},
    {place: 'JupyterHub without a name', address: 'https://YOUR-HUB/user/ada/proxy/4321/',
      variables: {JUPYTERHUB_PUBLIC_URL: '', JUPYTERHUB_SERVICE_PREFIX: '/user/ada/'}},
  ];
  for (const {place, variables, address} of rows) {
    it(`is the one that works in ${place}`, () => {
      expect(proxiedAddress(`http://127.0.0.1:4321/${KEY}/`, variables))
        .to.equal(address === undefined ? undefined : `${address}${KEY}/`);
    });
  }
});

describe('the page of a game behind a proxy', () => {
  const host = new InProcessHost();
  let server: PlayServer;
  /** As the terminal prints it. */
  let local: URL;

  before(async () => {
    const game = await Game.open({lab: 5, servers: 3, acts: []},
      {subject: findSubject('reference'), host});
    server = new PlayServer({game, subject: 'reference', lab: 5, labName: 'election'});
    local = new URL(await server.listen());
  });
  after(async () => {
    server.close();
    await host.close();
  });

  for (const place of PLACES) {
    describe(place.name, () => {
      let proxy: ReverseProxy;
      let port: number;
      /** As the browser has it. */
      let page: URL;

      before(async () => {
        proxy = new ReverseProxy(place, Number(local.port));
        port = await proxy.listen();
        page = new URL(local.pathname.slice(1), proxy.withPort(place.address));
      });
      after(() => proxy.close());

      /** A browser's answer from an address. With a body, it sends a form. */
      const ask = (
        address: URL | string, headers: Headers, body?: string,
      ): Promise<Answered> => new Promise((resolve, reject) => {
        const {host: name, pathname, search} = new URL(address, page);
        const request = http.request({
          port, path: pathname + search, method: body === undefined ? 'GET' : 'POST',
          headers: {host: name, ...headers},
        }, response => {
          let text = '';
          response.setEncoding('utf8').on('data', (chunk: string) => { text += chunk; });
          response.on('end', () => {
            resolve({status: response.statusCode ?? 0, text, headers: response.headers});
          });
        });
        request.on('error', reject).end(body);
      });
      const own = (): Headers => ({origin: page.origin, referer: page.href});

      it('finds everything by relative addresses', async () => {
        const {status, text} = await ask(page, {...TYPED, ...PAGE});
        expect(status).to.equal(200);
        const links = [...text.matchAll(/(?:href|src|action)="([^"]*)"/g)].map(([, one]) => one!);
        expect(links).to.include.members(['style.css', 'script.js', 'act']);
        for (const link of links.filter(one => !one.startsWith('data:'))) {
          const {href} = new URL(link, page);
          expect(href.startsWith(page.href), href).to.equal(true);
          if (!['act', 'go', 'on', 'show'].includes(link)) {
            expect((await ask(href, SCRIPT)).status, href).to.equal(200);
          }
        }
      });

      for (const [browser, named] of [['today\'s', true], ['an old', false]] as const) {
        it(`takes acts from ${browser} browser, with its script and without`, async () => {
          const part = await ask('act', {...own(), ...named ? SCRIPT : {}}, WAIT);
          expect([part.status, part.text.slice(0, 8)]).to.deep.equal([200, '<header>']);
          const next = await ask('act', {...own(), ...PAGE, ...named ? FORM : {}}, WAIT);
          expect([next.status, next.headers.location]).to.deep.equal([200, undefined]);
          const [, onward] = /content="0; url=([^"]+)"/.exec(next.text)!;
          expect(new URL(onward!, new URL('act', page)).href).to.equal(page.href);
        });
      }

      it('hears of new code', async () => {
        const {text: seen} = await ask('changes?seen=-1', SCRIPT);
        const next = ask(`changes?seen=${seen}`, SCRIPT);
        await server.change(() => Promise.resolve('The new code has run.'));
        expect((await next).text).to.equal(String(Number(seen) + 1));
        expect((await ask('game', SCRIPT)).text).to.include('The new code has run.');
      });

      it('gives nothing to a page of another site that knows the key', async () => {
        const foreign = {origin: 'https://example.com', referer: 'https://example.com/'};
        const refused: readonly (readonly [Headers, string?])[] = [
          [{...foreign, ...fetched('cross-site', 'navigate', 'document')}, WAIT],
          [{...foreign, ...fetched('same-site', 'navigate', 'document')}, WAIT],
          [{...foreign, ...fetched('cross-site', 'cors', 'empty')}, WAIT],
          [fetched('cross-site', 'no-cors', 'script')],
          [fetched('cross-site', 'navigate', 'iframe')],
          [foreign, WAIT], [{origin: 'null'}, WAIT], [foreign],
        ];
        for (const [headers, body] of refused) {
          const {status} = await ask(body === undefined ? page : 'act', headers, body);
          expect(status, JSON.stringify(headers)).to.equal(403);
        }
        const opened = await ask(page, fetched('cross-site', 'navigate', 'document'));
        expect(opened.status).to.equal(200);
        expect(opened.headers['content-security-policy']).to.include("frame-ancestors 'none'");
        expect(opened.headers['referrer-policy']).to.equal('same-origin');
        expect(opened.headers['access-control-allow-origin']).to.equal(undefined);
      });

      it('is nothing without the key, also for a page that has taken over the name', async () => {
        const other = `${'0'.repeat(32)}/`;
        const asked = `../?${local.pathname}`;
        for (const address of ['../', '../act', `../${other}`, `../${other}act`, asked]) {
          expect((await ask(address, {...own(), ...SCRIPT})).status, address).to.equal(403);
          expect((await ask(address, {...own(), ...SCRIPT}, WAIT)).status, address).to.equal(403);
        }
      });
    });
  }
});
