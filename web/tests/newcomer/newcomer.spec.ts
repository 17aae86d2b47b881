import { expect, test } from '@playwright/test'
import { Clone } from '../support/clone.ts'
import { setUpCluster, setUpDemo } from '../support/firstRun.ts'
import { collectPageErrors } from '../support/pageHelpers.ts'
import { Simulator } from '../support/stack.ts'

// The first start builds the product. bench/newcomer.spec.ts measures how long that takes.
test.describe.configure({ timeout: 1_800_000 })

let clone: Clone | null = null

test.afterAll(() => clone?.remove())

test('opens the demo dashboard from a clean clone', async ({ page }) => {
  const errors = collectPageErrors(page)
  clone = new Clone()
  const jarvis = await setUpDemo(page, clone)
  expect(errors).toEqual([])
  expect(await jarvis.stop()).toBe(0)
})

test('connects a real cluster from the one-time link', async ({ page }) => {
  const errors = collectPageErrors(page)
  clone ??= new Clone()
  const lab = await Simulator.start('--scenario', 'three-nodes')
  const jarvis = await setUpCluster(page, clone, lab)
  await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Overview' }).click()
  await expect(
    page
      .getByRole('region', { name: /^Nodes?$/ })
      .getByRole('link', { name: Object.keys(lab.ready.fingerprints)[0] ?? '' })
      .first(),
  ).toBeVisible()
  expect(errors).toEqual([])
  expect(await jarvis.stop()).toBe(0)
  await lab.stop()
})
