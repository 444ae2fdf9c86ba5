/**
 * Makes `fetch` use this machine's proxy and certificates, which Node.js ignores by default.
 *
 * Promises: a proxy only ever carries an encrypted tunnel. A plain request goes to this machine,
 * and takes no proxy even if Node.js was started with one. No message has a proxy's password.
 * Read next: connection.ts.
 */
import http from 'node:http';
import tls from 'node:tls';
import {WrongUse} from '../../system/wrong-use';

/** It changes the whole process. @param root is the site's address. @throws WrongUse */
export function setUpNetwork(root: string): void {
  if (!root.startsWith('https:')) {
    // Node.js drops an earlier proxy only for another one, which then serves no address.
    http.setGlobalProxyFromEnv({http_proxy: root, https_proxy: root, no_proxy: '*'});
    return;
  }
  tls.setDefaultCACertificates(
    [...new Set([...tls.getCACertificates('default'), ...tls.getCACertificates('system')])]);
  const proxy = readProxy();
  if (proxy === undefined) return;
  try {
    http.setGlobalProxyFromEnv({...process.env, http_proxy: proxy, https_proxy: proxy});
  } catch {
    throw new WrongUse('HTTPS_PROXY holds no usable address: write it as in ' +
      'http://proxy.example.edu:3128');
  }
}

export function hasProxy(root: string): boolean {
  return root.startsWith('https:') && readProxy() !== undefined;
}

/** Git and curl also take a proxy without its scheme. */
function readProxy(): string | undefined {
  const proxy = process.env['https_proxy'] || process.env['HTTPS_PROXY'];
  if (!proxy) return undefined;
  return proxy.includes('://') ? proxy : `http://${proxy}`;
}
