import { existsSync } from 'node:fs'

const HEADLESS_SHELL = '/usr/lib/chromium/chromium-headless-shell'

/** Launch options for the complete browser, which tests of notifications and the microphone need. */
export const fullChromium = {
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: [
    '--no-sandbox',
    '--disable-gpu',
    '--disable-background-networking',
    '--no-first-run',
    '--disable-sync',
    '--disable-component-update',
    // Tests reach only the loopback address.
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost',
  ],
}

/** Prefers Debian's `chromium-headless-shell` if it is installed: it builds no browser window for each test. */
export const chromium =
  !process.env.CHROMIUM && existsSync(HEADLESS_SHELL)
    ? { ...fullChromium, executablePath: HEADLESS_SHELL }
    : fullChromium
