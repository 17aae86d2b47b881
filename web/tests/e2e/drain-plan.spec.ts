import { expect, test } from '@playwright/test'
import type { ToolCallResponse } from '../../src/contract/rest.gen.ts'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, signIn } from '../support/pageHelpers.ts'
import { proxmoxRequest } from '../support/proxmox.ts'
import { Server, Simulator } from '../support/stack.ts'

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'homelab', ...clock.flags)
  // The scenario has 11 guests on this node.
  await proxmoxRequest(lab, 'POST', '/nodes/hermes/qemu', { vmid: '250', name: 'build-agent', memory: '512' })
  server = await Server.start([{ key: 'home', name: 'Home lab', simulator: lab }], clock.settings)
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

test('the plan for draining a node of 12 guests fits a phone, with every risk in view', async ({ page }) => {
  await signIn(page, server.url, '/c/home/node/hermes')
  const dryRun = page.waitForResponse(
    (response) => response.request().postData()?.includes('"evacuate_node"') === true,
  )
  await page.getByRole('button', { name: 'Migrate all guests…' }).click()
  const { plan }: ToolCallResponse = await (await dryRun).json()
  const guests = plan?.targets.filter(({ target }) => target?.kind === 'guest') ?? []
  const risks = plan?.warningDetails.filter(
    ({ severity, isDowntime }) => severity === 'dataLoss' || isDowntime,
  )

  const dialog = page.getByRole('dialog')
  const details = dialog.locator('.plan > details > summary')
  await expect(details).toBeVisible()
  await page.screenshot({ path: test.info().outputPath('drain-plan.png') })
  expect(guests).toHaveLength(12)
  expect(risks?.length).toBeGreaterThan(0)
  const interrupted = guests.filter(({ effect }) => effect === 'interrupts')
  const downtime = risks?.map(({ text }) => text).join(' ')
  for (const { target } of interrupted) {
    expect(downtime).toContain(`${target?.name} (${target?.id})`)
  }

  const texts = [plan?.summary ?? '', ...(risks ?? []).map(({ text }) => text)]
  for (const element of [...texts.map((text) => dialog.getByText(text, { exact: true })), details]) {
    await expect(element).toBeInViewport({ ratio: 1 })
  }

  // The buttons stay at the bottom of the screen, where they could cover the plan.
  const button = await dialog.getByRole('button', { name: 'Migrate guests' }).boundingBox()
  const end = await details.boundingBox()
  expect((end?.y ?? 0) + (end?.height ?? 0)).toBeLessThanOrEqual(button?.y ?? 0)
  await checkAccessibility(page, 'the plan of a drain on a phone')
})
