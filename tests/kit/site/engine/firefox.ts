/** Debian's Firefox, driven through WebDriver BiDi, with its own networking switched off. */
import fs from 'node:fs';
import {firefox} from 'playwright-core';
import type {Browser} from 'playwright-core';
import {HANGS_AFTER_MS} from '../../waiting';

export const FIREFOX = '/usr/bin/firefox-esr';
export const hasFirefox = fs.existsSync(FIREFOX);

export function launchFirefox(): Promise<Browser> {
  return firefox.launch({
    channel: 'moz-firefox', executablePath: FIREFOX, timeout: HANGS_AFTER_MS,
    firefoxUserPrefs: {
      'network.dns.disabled': true,
      'network.proxy.type': 0,
      'network.trr.mode': 5,
      'network.captive-portal-service.enabled': false,
      'network.connectivity-service.enabled': false,
    },
  });
}
