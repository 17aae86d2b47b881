// Saves the pictures of the manual's topics to docs/images, from the demo. PICTURES=topics selects this test.
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { passStartupChecks, signIn, waitForPageLoad } from '../support/pageHelpers.ts'
import { root, Server } from '../support/stack.ts'

const FILTER = new RegExp(process.env.PICTURES ?? '', 'i')

test.skip(!FILTER.test('topics'))
test.describe.configure({ timeout: 900_000 })
test.use({ viewport: { width: 1280, height: 800 }, contextOptions: { reducedMotion: 'reduce' } })

test('topics', async ({ page }) => {
  const savePicture = async (name: string) => {
    await waitForPageLoad(page)
    await page.screenshot({ path: join(root, 'docs/images', `${name}.png`), animations: 'disabled' })
  }
  const server = await Server.start([], {
    Jarvis__Demo__First: 'homelab',
    Jarvis__Demo__Showcase: 'true',
    Jarvis__Demo__SmartHome: 'false',
  })
  const openPage = async (name: string, loadedText: string) => {
    await page.goto(`${server.url}/c/demo/${name}`)
    await passStartupChecks(page)
    await expect(page.getByRole('main').getByText(loadedText).first()).toBeVisible()
  }
  try {
    await signIn(page, server.url, '/')
    const scenes = page.getByRole('region', { name: 'Try it' })
    await scenes.getByRole('button', { name: /^Propose a job/ }).click()
    await scenes.getByRole('button', { name: 'Review job' }).click()
    await expect(page.getByRole('dialog').locator('button[type=submit]')).toBeEnabled()
    await savePicture('jobs')

    await openPage('power', 'On mains power')
    await savePicture('power')

    await openPage('updates', 'vaultwarden')
    await savePicture('updates')

    // Without a filter, the guests that have no backup fill the picture.
    await openPage('backups', 'Backed up')
    await page.getByPlaceholder('Guest, node or target').fill('hermes')
    await expect(page.getByRole('main').getByText('minecraft')).toHaveCount(0)
    await savePicture('backups')
  } finally {
    await server.stop()
  }
})
