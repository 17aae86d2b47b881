import { expect, type Page, test } from '@playwright/test'
import type { HomeView } from '../../src/contract/rest.gen.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server } from '../support/stack.ts'

let server: Server

test.beforeAll(async () => {
  server = await Server.start([], { Jarvis__Demo__Scenario: 'three-nodes' })
})

test.afterAll(async () => {
  await server?.stop()
})

const getHome = () => server.api<HomeView>('/api/home')
const getLockState = async (id: string) => (await getHome()).locks.find((lock) => lock.id === id)?.state
const dialog = (page: Page) => page.getByRole('dialog')

test('sets a thermostat, and unlocks a door after confirmation', async ({ page }) => {
  const errors = collectPageErrors(page)
  await signIn(page, server.url, '/home')
  await expect(page.getByRole('heading', { name: 'Doors' })).toBeVisible()
  await checkAccessibility(page, 'the Home page')

  await page.getByLabel('Temperature of Bedroom').fill('21')
  await page.getByRole('button', { name: 'Set to 21 °C' }).click()
  await expect(
    page.getByRole('region', { name: 'Heating' }).getByText(/(set|heating) to 21 °C/),
  ).toBeVisible()
  expect((await getHome()).thermostats.find(({ name }) => name === 'Bedroom')?.target).toBe(21)

  const door = page
    .getByRole('region', { name: 'Doors' })
    .getByRole('listitem')
    .filter({ hasText: 'Front door' })
  await door.getByRole('button', { name: 'Unlock' }).click()
  await expect(dialog(page)).toContainText('Anyone at the door will be able to enter.')
  await checkAccessibility(page, 'the unlock confirmation')
  await dialog(page).getByRole('button', { name: 'Cancel' }).click()
  expect(await getLockState('lock.front_door')).toBe('locked')

  await door.getByRole('button', { name: 'Unlock' }).click()
  await dialog(page).getByRole('button', { name: 'Unlock door' }).click()
  // The lock reports “Unlocking” first.
  await expect(door.getByText(/^Unlocked since/)).toBeVisible()
  expect(await getLockState('lock.front_door')).toBe('unlocked')
  await door.getByRole('button', { name: 'Lock', exact: true }).click()
  await expect.poll(() => getLockState('lock.front_door')).toBe('locked')

  const row = (name: string) =>
    page.getByRole('region', { name: 'Other entities' }).getByRole('listitem').filter({ hasText: name })
  await row('Porch light').getByRole('button', { name: 'Turn on' }).click()
  await expect(dialog(page)).toContainText('Turn on Porch light (currently off).')
  await dialog(page).getByRole('button', { name: 'Turn on Porch light' }).click()
  await expect(row('Porch light').getByRole('button', { name: 'Turn off' })).toBeVisible()
  expect((await getHome()).entities.find(({ name }) => name === 'Porch light')?.state).toBe('on')

  await expect(row('Movie night')).toContainText('never activated')
  await row('Movie night').getByRole('button', { name: 'Activate' }).click()
  await dialog(page).getByRole('button', { name: 'Activate Movie night' }).click()
  await expect(row('Living room blinds')).toContainText('closed')
  await expect(row('Porch light').getByText('off', { exact: true })).toBeVisible()
  await expect(row('Movie night')).not.toContainText('never')
  await row('Living room blinds').getByRole('button', { name: 'Open' }).click()
  await dialog(page).getByRole('button', { name: 'Open Living room blinds' }).click()
  await expect(row('Living room blinds').getByRole('button', { name: 'Close' })).toBeVisible()
  await expect(row('Living room blinds').getByRole('button', { name: 'Open' })).toHaveCount(0)
  expect(errors).toEqual([])
})

test('exposes an entity and reports a failed connection', async ({ page }) => {
  await signIn(page, server.url, '/settings/home')
  await expect(page.getByText('Connected.')).toBeVisible()
  await checkAccessibility(page, 'smart home settings')

  await page.getByRole('button', { name: 'Expose entities' }).click()
  await dialog(page).getByLabel('Search').fill('coffee')
  await dialog(page).getByRole('button', { name: 'Expose Coffee machine' }).click()
  await dialog(page).getByRole('button', { name: 'Done' }).click()
  await expect(page.getByRole('list', { name: 'Exposed entities' })).toContainText('Coffee machine')

  await page.getByLabel('Address', { exact: true }).fill('http://127.0.0.1:9')
  await page.getByLabel('Long-lived access token').fill('an-invalid-token')
  await page.getByRole('button', { name: 'Connect', exact: true }).click()
  await expect(page.getByRole('alert')).toContainText('cannot be reached')
  expect((await getHome()).entities.map(({ name }) => name)).toContain('Coffee machine')
})
