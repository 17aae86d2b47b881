import { existsSync } from 'node:fs'

const HEADLESS_SHELL = '/usr/lib/chromium/chromium-headless-shell'
const RESOLVER_FLAG = '--host-resolver-rules='
/** Tests reach only the loopback address. */
const LOOPBACK_ONLY = 'MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost'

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
    `${RESOLVER_FLAG}${LOOPBACK_ONLY}`,
  ],
}

/** Prefers Debian's `chromium-headless-shell` if it is installed: it builds no browser window for each test. */
export const chromium =
  !process.env.CHROMIUM && existsSync(HEADLESS_SHELL)
    ? { ...fullChromium, executablePath: HEADLESS_SHELL }
    : fullChromium

/** Launch options for a server with HTTPS and a test certificate. `rule` lets the browser reach its host. */
export const chromiumForHttps = (rule: string) => ({
  ...chromium,
  args: [
    ...chromium.args.filter((arg) => !arg.startsWith(RESOLVER_FLAG)),
    `${RESOLVER_FLAG}${rule}, ${LOOPBACK_ONLY}`,
    '--ignore-certificate-errors',
  ],
})
