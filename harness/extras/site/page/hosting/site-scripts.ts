/**
 * Loads the site's scripts, and tells the visitor if one fails or belongs to another release.
 *
 * Read next: ../../release-stamp.ts, which makes each script report its release; page-start.ts.
 */

const NOT_LOADED = 'A part of this site did not load. Check your connection, and try again.';
export const NEWER_RELEASE = 'This site has a newer release. Reload the page to get it.';
const BANNER_ID = 'site-trouble';

export function pageRelease(): string | undefined {
  return document.body.dataset['version'];
}

/** Gives the address of the site's top folder. */
export function siteTop(): URL {
  return new URL(`${wayToTop()}.`, location.href);
}

function wayToTop(): string {
  return document.body.dataset['top'] ?? '';
}

/** @param name a file in `scripts/`, without `.js`. @throws Error */
export async function loadScript(name: string): Promise<void> {
  const address = `${wayToTop()}scripts/${name}.js?${pageRelease()}`;
  let release = await runScript(address);
  // A cache may hold a damaged script, or one from the middle of an upload.
  if (release !== pageRelease()) release = await runScript(`${address}-${Date.now()}`);
  if (release === pageRelease()) {
    document.querySelector(`#${BANNER_ID}[data-script="${name}"]`)?.remove();
    return;
  }
  const message = release === undefined ? NOT_LOADED : NEWER_RELEASE;
  offerReload(message, name);
  throw new Error(message);
}

/** Returns the script's release, or undefined if it is missing, cut short, or no script at all. */
export function runScript(address: string): Promise<string | undefined> {
  return new Promise(resolve => {
    const script = document.createElement('script');
    const finish = (): void => {
      script.remove();
      resolve(script.dataset['release']);
    };
    script.src = address;
    script.onload = finish;
    script.onerror = finish;
    document.head.append(script);
  });
}

/** @param script the banner goes away if this script loads later. */
export function offerReload(message: string, script = ''): void {
  const shown = document.getElementById(BANNER_ID);
  if (shown?.textContent.startsWith(message)) return;
  shown?.remove();
  const reload = document.createElement('button');
  reload.textContent = 'Reload';
  reload.onclick = () => location.reload();
  const banner = document.createElement('div');
  banner.id = BANNER_ID;
  banner.role = 'alert';
  banner.dataset['script'] = script;
  banner.append(message, reload);
  document.body.prepend(banner);
}
