/**
 * The address of the page of `play` in places where the browser is on another machine.
 *
 * Each place tells a terminal in its variables how its proxy names a port.
 * Read next: play-server.ts; ./play-command.ts, which prints it.
 */

/** The user must replace this with the name of her hub. */
export const UNKNOWN_HUB = 'https://YOUR-HUB';

type Variables = Readonly<Record<string, string | undefined>>;

/**
 * @param local the address on this machine: `http://127.0.0.1:PORT/KEY/`.
 * @returns undefined if no variable names a proxy. A hub that does not know its own name gives
 * `https://YOUR-HUB/…`.
 */
export function proxiedAddress(local: string, variables: Variables): string | undefined {
  const {port, pathname} = new URL(local);
  const place = codespace(port, variables) ?? codeServer(port, variables) ??
    jupyterHub(port, variables);
  return place === undefined ? undefined : `${place.replace(/\/$/, '')}${pathname}`;
}

function codespace(port: string, variables: Variables): string | undefined {
  const {
    CODESPACE_NAME: name, GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN: domain,
  } = variables;
  return name && domain ? `https://${name}-${port}.${domain}` : undefined;
}

/** code-server, and Coder's workspaces. */
function codeServer(port: string, {VSCODE_PROXY_URI: pattern}: Variables): string | undefined {
  const address = pattern?.replaceAll('{{port}}', port);
  return address !== undefined && /^https?:\/\/[^{}]+$/.test(address) ? address : undefined;
}

/** With its extension jupyter-server-proxy. Few hubs know their own name. */
function jupyterHub(port: string, variables: Variables): string | undefined {
  const {JUPYTERHUB_PUBLIC_URL: address, JUPYTERHUB_SERVICE_PREFIX: prefix} = variables;
  if (!prefix) return undefined;
  return (address || UNKNOWN_HUB + prefix).replace(/\/?$/, `/proxy/${port}`);
}
