/**
 * A small reverse proxy, and the places whose proxies it stands for.
 *
 * Hides: nothing is sent on before an answer is whole, as proxies that buffer do.
 * Read next: proxies.spec.ts.
 */
import http from 'node:http';
import type {IncomingHttpHeaders} from 'node:http';
import type {AddressInfo} from 'node:net';

export interface Place {
  readonly name: string;
  /** The page's address without its key, as the browser has it. PORT is the page's own port. */
  readonly address: string;
  /** The path that the page's server sees before the key: nothing, or what the browser has. */
  readonly path?: 'kept' | 'with two slashes';
  /** Headers that the proxy replaces, or removes. */
  readonly replaced?: Readonly<Record<string, string | undefined>>;
}

const CODESPACE = 'ada-4j7-PORT.app.github.dev';

export const PLACES: readonly Place[] = [
  {name: 'this machine', address: 'http://127.0.0.1:PORT/'},
  {name: 'this machine by its name', address: 'http://localhost:PORT/'},
  {name: 'ssh -L with another port', address: 'http://localhost:8080/'},
  {name: 'ssh -L, IPv6', address: 'http://[::1]:8080/'},
  {name: 'Codespaces', address: `https://${CODESPACE}/`,
    replaced: {origin: 'http://localhost:PORT'}},
  {name: 'Codespaces, with its name beside', address: `https://${CODESPACE}/`, replaced: {
    host: 'localhost:PORT', 'x-forwarded-host': CODESPACE, origin: 'https://localhost:PORT',
  }},
  {name: 'JupyterHub', address: 'https://hub.example.edu/user/ada/proxy/PORT/'},
  {name: 'JupyterHub, path kept', address: 'https://hub.example.edu/user/ada/proxy/absolute/PORT/',
    path: 'kept'},
  {name: 'JupyterHub without https', address: 'http://hub.example.edu:8000/user/ada/proxy/PORT/'},
  {name: 'code-server', address: 'https://code.example.org/proxy/PORT/', path: 'with two slashes'},
  {name: 'code-server, path kept', address: 'https://code.example.org/absproxy/PORT/',
    path: 'kept'},
  {name: 'code-server, port in the name', address: 'https://PORT.code.example.org/'},
  {name: 'a proxy that tells its name beside', address: 'http://lab.example.edu/ada/',
    replaced: {host: '127.0.0.1:PORT', 'x-forwarded-host': 'lab.example.edu'}},
  {name: 'a proxy that keeps its name to itself', address: 'http://lab.example.edu/ada/',
    replaced: {host: '127.0.0.1:PORT'}},
];

export class ReverseProxy {
  private readonly server = http.createServer((request, response) => {
    const path = this.pathBehind(request.url ?? '');
    const headers = this.headersBehind(request.headers);
    const onward = http.request({port: this.port, method: request.method, path, headers});
    request.pipe(onward);
    onward.on('error', () => response.destroy());
    onward.on('response', answer => {
      const chunks: Buffer[] = [];
      answer.on('data', (chunk: Buffer) => chunks.push(chunk));
      answer.on('end', () => {
        response.writeHead(answer.statusCode ?? 502, answer.headers).end(Buffer.concat(chunks));
      });
    });
  });

  /** @param port where the page's server listens. */
  constructor(readonly place: Place, private readonly port: number) {}

  async listen(): Promise<number> {
    await new Promise<void>(resolve => { this.server.listen(0, '127.0.0.1', resolve); });
    return (this.server.address() as AddressInfo).port;
  }

  close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  /** @returns the text with the page's port in its place. */
  withPort(text: string): string {
    return text.replaceAll('PORT', String(this.port));
  }

  private pathBehind(path: string): string {
    if (this.place.path === 'kept') return path;
    const folder = new URL(this.withPort(this.place.address)).pathname;
    const slash = this.place.path === 'with two slashes' ? '//' : '/';
    return path.startsWith(folder) ? slash + path.slice(folder.length) : path;
  }

  /** Codespaces leaves the origin of another site as it is. */
  private headersBehind(headers: IncomingHttpHeaders): IncomingHttpHeaders {
    const own = new URL(this.withPort(this.place.address)).origin;
    const replaced = Object.entries(this.place.replaced ?? {})
      .filter(([name]) => name !== 'origin' || headers.origin === own)
      .map(([name, value]) => [name, value === undefined ? value : this.withPort(value)]);
    return {...headers, ...Object.fromEntries(replaced) as IncomingHttpHeaders};
  }
}
