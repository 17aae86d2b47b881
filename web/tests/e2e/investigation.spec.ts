import { expect, test } from '@playwright/test'
import type { MonitorStatus } from '../../src/contract/rest.gen.ts'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { sendApiRequest } from '../support/send.ts'
import { Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeEach(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], clock.settings)
  // A guest that was never seen running has not crashed.
  await expect
    .poll(async () => (await server.api<MonitorStatus>('/api/monitor/status')).clusters[0]?.lastEvaluatedAt)
    .toBeTruthy()
})

test.afterEach(async () => {
  await server?.stop()
  await lab?.stop()
})

test('shows the diagnosis of an out-of-memory kill without a model, and investigates again', async ({
  page,
}) => {
  const pageErrors = collectPageErrors(page)
  await sendApiRequest(server, 'PUT', '/api/monitor/autonomy', { level: 1 })
  await lab.injectFault('guest-oom-loop', '102', { seconds: '5' })
  await signIn(page, server.url, '/c/lab/problems')
  await page
    .getByRole('region', { name: 'Open problems' })
    .getByRole('link', { name: /stopped unexpectedly/ })
    .click()

  const panel = page.getByRole('region', { name: 'Investigation' })
  await expect(panel).toContainText('Completed · Started automatically')
  await expect(panel).toContainText('ran out of memory, and the kernel killed the process kvm of db (102).')
  await expect(panel).toContainText('Out of memory: Killed process')
  await expect(panel).toContainText('Next step:')
  await expect(panel).toContainText('No language model is available')
  await checkAccessibility(page, 'investigation')

  await panel.getByRole('button', { name: 'Investigate again' }).click()
  await expect(panel).toContainText('Completed · Started by admin')
  await panel.getByText('Investigation steps').click()
  await expect(panel.getByRole('list', { name: 'Steps' })).toContainText('Check for known causes')
  expect(pageErrors).toEqual([])
})
