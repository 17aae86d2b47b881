// Saves screenshots of every page and the main dialogs to shots/ (or JARVIS_SHOTS) as STATE-NAME-WIDTH.png, and updates
// the README's picture. PICTURES=regex selects by STATE-NAME, for example PICTURES='outage-overview|readme'.
import { join, resolve } from 'node:path'
import { expect, type Page, type Request, test } from '@playwright/test'
import type { HealthPage } from '../../src/contract/rest.gen.ts'
import { signIn } from '../support/pageHelpers.ts'
import { createPathResolver, pageRoutes } from '../support/pageRoutes.ts'
import { Server, Simulator } from '../support/stack.ts'

const ROOT = resolve(import.meta.dirname, '../../..')
const OUTPUT = process.env.JARVIS_SHOTS ?? join(ROOT, 'shots')
const FILTER = new RegExp(process.env.PICTURES ?? '', 'i')
const DESKTOP = { width: 1440, height: 900 }
const PHONE = { width: 390, height: 844 }
const CLUSTER = 'homelab'
const STEP_TIMEOUT_MS = 10_000

interface Shot {
  readonly name: string
  readonly path: string
  readonly as: string
  /** The buttons or menu items to click, in order. The last one opens a dialog or the assistant drawer. */
  readonly clicks?: readonly string[]
}

const dialog = (name: string, path: string, ...clicks: string[]): Shot => ({
  name: `Dialog: ${name}`,
  path: `/c/{cluster}${path}`,
  as: 'admin',
  clicks,
})

const shots: readonly Shot[] = [
  ...pageRoutes,
  dialog('migrate', '/guest/{vmid}', 'Migrate…'),
  // The first VM has local snapshots and cannot migrate. jellyfin (110) can.
  dialog('migrate with targets', '/guest/110', 'Migrate…'),
  dialog('edit', '/guest/{vmid}', 'Edit…'),
  dialog('shut down', '/guest/{vmid}', 'Shut down'),
  dialog('resize', '/guest/{vmid}', 'More actions', 'Resize disk…'),
  dialog('clone', '/guest/{vmid}', 'More actions', 'Clone…'),
  dialog('snapshot', '/guest/{vmid}', 'More actions', 'Take snapshot…'),
  dialog('rollback', '/guest/{vmid}', 'More actions', 'Roll back…'),
  dialog('backup', '/guest/{vmid}', 'More actions', 'Back up…'),
  dialog('restore', '/guest/{vmid}', 'More actions', 'Restore…'),
  dialog('create VM', '/guests', 'Create VM…'),
  dialog('create container', '/guests', 'Create container…'),
  dialog('migrate all guests', '/node/{node}', 'Migrate all guests…'),
  dialog('search', '', 'Search'),
  { name: 'Assistant drawer', path: '/c/{cluster}/guest/{vmid}', as: 'admin', clicks: ['Assistant'] },
]

const outageShots: readonly Shot[] = [
  { name: 'Offline node', path: '/c/{cluster}/node/{offlineNode}', as: 'admin' },
  { name: 'Problem', path: '/c/{cluster}/problems/{incident}', as: 'admin' },
]

const select = (state: string, candidates: readonly Shot[]): Shot[] =>
  candidates
    .map((shot) => ({ ...shot, name: `${state}-${shot.name.toLowerCase().match(/\w+/g)?.join('-')}` }))
    .filter(({ name }) => FILTER.test(name))

/** Returns a function that waits for requests and skeletons. It gives up after 4 s, because a stream never ends. */
function trackLoading(page: Page): () => Promise<void> {
  const pending = new Set<Request>()
  let lastActivity = 0
  const onEnd = (request: Request) => {
    pending.delete(request)
    lastActivity = Date.now()
  }
  page.on('request', (request) => pending.add(request))
  page.on('requestfinished', onEnd)
  page.on('requestfailed', onEnd)
  return async () => {
    const deadline = Date.now() + 4_000
    const isLoading = async () =>
      pending.size > 0 ||
      Date.now() - lastActivity < 150 ||
      (await page.locator('.loading, main[aria-busy="true"], .action-plan[aria-busy="true"]').count()) > 0
    do {
      await page.waitForTimeout(80)
    } while (Date.now() < deadline && (await isLoading()))
    pending.clear()
  }
}

async function saveBothSizes(page: Page, name: string): Promise<void> {
  for (const size of [DESKTOP, PHONE]) {
    await page.setViewportSize(size)
    // Charts are drawn again in the frame after a resize.
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
    await page.screenshot({ path: join(OUTPUT, `${name}-${size.width}.png`), animations: 'disabled' })
  }
  await page.setViewportSize(DESKTOP)
}

const getOverlay = (page: Page) =>
  page
    .getByRole('dialog')
    .or(page.getByRole('complementary', { name: 'Assistant' }))
    .first()

async function openDialog(page: Page, clicks: readonly string[]): Promise<void> {
  for (const name of clicks) {
    const control = page.getByRole('menuitem', { name }).or(page.getByRole('button', { name }))
    await control.first().click({ timeout: STEP_TIMEOUT_MS })
  }
  await getOverlay(page).waitFor({ timeout: STEP_TIMEOUT_MS })
}

/** Navigates without reloading the application, which is several times faster. */
const navigate = (page: Page, path: string) => page.evaluate((url) => history.pushState(null, '', url), path)

async function capture(
  page: Page,
  server: Server,
  selected: readonly Shot[],
  resolvePath: (path: string) => string,
) {
  const waitForIdle = trackLoading(page)
  for (const { name, path } of selected.filter((shot) => shot.as !== 'admin')) {
    await page.goto(server.url + path)
    await waitForIdle()
    await saveBothSizes(page, name)
  }
  const signedInShots = selected.filter((shot) => shot.as === 'admin')
  if (signedInShots.length > 0) {
    await signIn(page, server.url, `/c/${CLUSTER}`)
  }
  for (const { name, path, clicks } of signedInShots) {
    await navigate(page, resolvePath(path))
    await waitForIdle()
    if (clicks) {
      // A dialog that does not open fails the test, but the remaining screenshots are still saved.
      const error = await openDialog(page, clicks).catch(String)
      expect.soft(error, name).toBeUndefined()
      await waitForIdle()
    }
    if (name === 'readme') {
      await page.screenshot({ path: join(ROOT, 'docs/images/overview.png'), animations: 'disabled' })
    } else {
      await saveBothSizes(page, name)
    }
    if (clicks) {
      await page.keyboard.press('Escape')
      if (await getOverlay(page).isVisible()) {
        await page.reload()
        await waitForIdle()
      }
    }
  }
}

async function withCluster(run: (server: Server, lab: Simulator) => Promise<void>): Promise<void> {
  const lab = await Simulator.start('--scenario', 'homelab')
  let server: Server | undefined
  try {
    server = await Server.start([{ key: CLUSTER, name: 'Home lab', simulator: lab }])
    const started = server
    await expect.poll(async () => (await getHealth(started))?.state.firstChecksFinished).toBe(true)
    await run(server, lab)
  } finally {
    await Promise.all([server?.stop(), lab.stop()])
  }
}

const getHealth = async (server: Server) => (await server.api<HealthPage>('/api/monitor/health')).items[0]

const withAccount = shots.filter((shot) => shot.as !== 'newcomer')
const healthy = select('healthy', withAccount)
if (FILTER.test('readme')) {
  healthy.unshift({ name: 'readme', path: '/c/{cluster}', as: 'admin' })
}
const outage = select('outage', [...withAccount, ...outageShots])
const firstRun = select(
  'first-run',
  shots.filter((shot) => shot.as === 'newcomer'),
)

test.describe.configure({ mode: 'parallel', timeout: 900_000 })
test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('healthy cluster', async ({ page }) => {
  test.skip(healthy.length === 0)
  await withCluster(async (server) =>
    capture(page, server, healthy, await createPathResolver(server, CLUSTER)),
  )
})

test('node outage', async ({ page }) => {
  test.skip(outage.length === 0)
  await withCluster(async (server, lab) => {
    const resolvePath = await createPathResolver(server, CLUSTER)
    const { guests } = await server.api<{ guests: { vmid: number; node: string }[] }>(
      `/api/clusters/${CLUSTER}`,
    )
    // The node and the guest whose dialogs are opened must stay online.
    const guestNode = guests.find(({ vmid }) => String(vmid) === resolvePath('{vmid}'))?.node
    const nodes = Object.keys(lab.ready.fingerprints)
    const offlineNode = nodes.findLast((node) => node !== guestNode && node !== resolvePath('{node}')) ?? ''
    await lab.injectFault('node-off', offlineNode)

    const findIncident = async () =>
      (await getHealth(server))?.problems.find(
        ({ target, level }) => target === `node/${offlineNode}` && level === 'critical',
      )?.incidentId
    await expect.poll(findIncident, { timeout: 180_000 }).toBeTruthy()
    const incident = (await findIncident()) ?? ''
    await capture(page, server, outage, (path) =>
      resolvePath(path.replace('{offlineNode}', offlineNode).replace('{incident}', incident)),
    )
  })
})

test('first run', async ({ page }) => {
  test.skip(firstRun.length === 0)
  const server = await Server.startWithoutAccount()
  try {
    await capture(page, server, firstRun, (path) => path)
  } finally {
    await server.stop()
  }
})
