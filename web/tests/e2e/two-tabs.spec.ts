import { expect, type Page, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, passStartupChecks, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

const PATH = '/settings/notifications'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const field = (page: Page, name: string) => page.getByLabel(name, { exact: true })

async function addRule(page: Page, name: string) {
  await button(page, 'Add rule').click()
  await field(page, 'Name').fill(name)
  await button(page, 'Save').click()
  await expect(button(page, `Edit ${name}`)).toBeVisible()
}

async function saveSchedule(page: Page) {
  await button(page, 'Save schedule').click()
  await expect(button(page, 'Save schedule')).toBeDisabled()
}

test('a stale tab merges other fields, and asks before it overwrites the same one', async ({
  page,
  context,
}) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, PATH)
  const other = await context.newPage()
  await other.goto(server.url + PATH)
  await passStartupChecks(other)

  await test.step('merge', async () => {
    await field(page, 'Time zone').fill('Europe/Paris')
    await addRule(other, 'Night')
    await saveSchedule(page)
    await expect(button(page, 'Edit Night')).toBeVisible()
    await expect(field(page, 'Time zone')).toHaveValue('Europe/Paris')
  })

  await test.step('conflict', async () => {
    await field(page, 'Daily digest time').fill('07:00')
    await field(other, 'Daily digest time').fill('09:30')
    await saveSchedule(other)
    await addRule(other, 'Weekend')
    await button(page, 'Save schedule').click()
    const alert = page.getByRole('alert')
    await expect(alert).toContainText('Not saved, because “Daily digest time” was changed elsewhere.')
    await expect(field(page, 'Daily digest time')).toHaveValue('07:00')
    await alert.getByText('Details', { exact: true }).click()
    await expect(alert.getByText('09:30')).toBeVisible()
    await checkAccessibility(page, 'edit conflict')
    await button(page, 'Save anyway').click()
    await expect(button(page, 'Save schedule')).toBeDisabled()
    await expect(alert).toBeHidden()
  })

  await other.reload()
  await passStartupChecks(other)
  await expect(field(other, 'Daily digest time')).toHaveValue('07:00')
  await expect(field(other, 'Time zone')).toHaveValue('Europe/Paris')
  await expect(button(other, 'Edit Night')).toBeVisible()
  await expect(button(other, 'Edit Weekend')).toBeVisible()
  expect(pageErrors).toEqual([])
})
