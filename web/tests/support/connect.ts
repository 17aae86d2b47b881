import { expect, type Locator, type Page } from '@playwright/test'
import type { Simulator } from './stack.ts'

export const clickButton = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).click()

/** The server gives a connection test 10 s of real time, so the test is repeated if a busy machine makes it time out. */
async function runConnectionTest(page: Page, button: string | RegExp, result: Locator): Promise<void> {
  const timedOut = page.getByRole('alert').filter({ hasText: /timed out|no TLS response/ })
  do {
    await clickButton(page, button)
    await expect(result.or(timedOut)).toBeVisible()
  } while (!(await result.isVisible()))
}

/** Enters the simulator's address, checks the fingerprint that is shown and trusts the certificate. */
export async function trustCertificate(page: Page, { ready }: Simulator): Promise<void> {
  await page.getByLabel('Node address').fill(ready.endpoints[0] ?? '')
  await runConnectionTest(page, /^Connect$/, page.getByTestId('fingerprint'))
  await expect(page.getByTestId('fingerprint')).toHaveText(
    // The page splits the fingerprint into two lines, without the colon between them.
    (Object.values(ready.fingerprints)[0] ?? '').replace(/^((?:..:){15}..):/, '$1'),
  )
  await expect(page.getByRole('button', { name: 'Trust certificate' })).toBeDisabled()
  await page.getByLabel(/I verified/).check()
  await clickButton(page, 'Trust certificate')
}

export async function connectCluster(page: Page, simulator: Simulator, name: string): Promise<void> {
  await clickButton(page, 'Connect cluster')
  await trustCertificate(page, simulator)
  await page.getByLabel('API token').fill(simulator.ready.token)
  await runConnectionTest(page, 'Test connection', page.getByLabel('Display name'))
  await page.getByLabel('Display name').fill(name)
  await clickButton(page, 'Add cluster')
  await expect(
    page.getByRole('list', { name: 'Clusters' }).getByRole('listitem').filter({ hasText: name }),
  ).toContainText(/Live/)
}
