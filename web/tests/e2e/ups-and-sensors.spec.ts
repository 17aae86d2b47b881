import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes', '--nut-port', '0')
  server = await Server.start([], { Jarvis__Demo__Scenario: 'homelab' })
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('tests, adds and removes a UPS', async ({ page }) => {
  const { nut } = lab.ready as unknown as { readonly nut: { readonly port: number } }
  const dialog = page.getByRole('dialog')
  const card = page.getByRole('region', { name: 'Closet UPS' })
  await signIn(page, server.url, '/settings/ups')

  await page.getByRole('button', { name: 'Add UPS' }).click()
  await dialog.getByLabel('NUT server').fill('127.0.0.1')
  await dialog.getByLabel('Port').fill(String(nut.port))
  await dialog.getByLabel('Name in NUT').fill('other')
  await dialog.getByRole('button', { name: 'Test connection' }).click()
  await expect(dialog.getByText('has no UPS named other. It has ups.')).toBeVisible()
  await dialog.getByLabel('Name in NUT').fill('')
  await dialog.getByRole('button', { name: 'Test connection' }).click()
  await expect(dialog.getByText('Connected to ups: On mains power')).toBeVisible()
  await checkAccessibility(page, 'the UPS dialog')

  await dialog.getByLabel('Display name').fill('Closet UPS')
  await dialog.getByRole('button', { name: 'Add UPS' }).click()
  await expect(card.getByText('On mains power')).toBeVisible()

  await page.getByRole('button', { name: /^Remove.*Closet UPS/ }).click()
  await page.getByRole('button', { name: 'Remove UPS' }).click()
  await expect(card).toBeHidden()
})

test('cuts and restores the power of the demo', async ({ page }) => {
  const errors = collectPageErrors(page)
  const card = page.getByRole('region', { name: 'Rack UPS (simulated)' })
  await signIn(page, server.url, '/settings/ups')

  await card.getByRole('button', { name: 'Simulate power cut' }).click()
  await expect(card.getByText('On battery', { exact: true })).toBeVisible()
  await card.getByText('History', { exact: true }).click()
  await expect(card.getByText(/Power cuts: .*not ended/)).toBeVisible()
  await checkAccessibility(page, 'a UPS on battery')

  await card.getByRole('button', { name: 'Restore power' }).click()
  await expect(card.getByText('On mains power')).toBeVisible()
  expect(errors).toEqual([])
})

test('shows the temperatures, fans and power of a node', async ({ page }) => {
  test.slow()
  const errors = collectPageErrors(page)
  await signIn(page, server.url, '/c/demo/node/atlas/sensors')

  const temperatures = page.getByRole('region', { name: 'Temperatures' })
  // The first poll can take 30 seconds, and the page refreshes every 15.
  await expect(temperatures.getByText('Device limits: 82 and 85 °C').first()).toBeVisible()
  await expect(page.getByRole('region', { name: 'Fans' }).getByText('Not in use')).toBeVisible()
  await expect(page.getByRole('region', { name: 'Power', exact: true })).toContainText('Node (IPMI)')
  await page.getByLabel('Sensor', { exact: true }).selectOption({ label: 'CPU fan' })
  await checkAccessibility(page, 'the sensors of a node')
  expect(errors).toEqual([])
})
