import { expect, type Locator, type Page, test } from '@playwright/test'
import type { NewApiKey, ToolCallResponse } from '../../src/contract/rest.gen.ts'
import { actionEntry, expectActionResult } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { proxmoxRequest } from '../support/proxmox.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

const DESKTOP = { width: 1440, height: 900 }
const PHONE = { width: 390, height: 844 }

let lab: Simulator
let server: Server
let apiKey: string

test.beforeAll(async () => {
  const clock = new FastClock()
  lab = await Simulator.start('--scenario', 'three-nodes', ...clock.flags)
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], clock.settings)
  const key = { name: 'script', role: 'operator', ceiling: 'yellow' }
  apiKey = (await server.api<NewApiKey>('/api/keys', key)).secret
  await lab.injectFault('backup-fail', '101')
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

const dialog = (page: Page) => page.locator('[role=dialog][aria-modal]').last()
const steps = (parent: Page | Locator) => parent.getByRole('list', { name: 'Steps' }).getByRole('listitem')
const press = (parent: Page | Locator, name: string) =>
  parent.getByRole('button', { name, exact: true }).click()
const capture = (page: Page, name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })

const update = (guest: number, values: object) => ({ tool: 'update_guest', args: { guest, ...values } })

/** Requests a job with the API key, and returns the ID of its approval request. */
async function proposeJob(title: string, calls: readonly object[]): Promise<string> {
  const response = await fetch(`${server.url}/api/tools/execute`, {
    method: 'POST',
    headers: { authorization: `Bearer ${apiKey}`, 'content-type': 'application/json' },
    body: JSON.stringify({ tool: 'run_job', args: { title, steps: calls } }),
  })
  const body = (await response.json()) as ToolCallResponse
  expect(body).toMatchObject({ outcome: 'waiting' })
  return body.approval?.id ?? ''
}

async function review(page: Page, title: string): Promise<void> {
  await page.getByRole('button', { name: /^Approvals/ }).click()
  const requests = page.getByRole('list', { name: 'Pending approvals' }).getByRole('listitem')
  await press(requests.filter({ hasText: title }), 'Review')
}

const GUEST_PATHS = ['pve1/lxc/101', 'pve2/lxc/103', 'pve2/qemu/102']

/** The memory of these guests in MiB, according to Proxmox. */
const readMemory = () =>
  Promise.all(
    GUEST_PATHS.map(async (path) =>
      Number((await proxmoxRequest<{ memory: string }>(lab, 'GET', `/nodes/${path}/config`)).memory),
    ),
  )

for (const [size, viewport] of [
  ['desktop', DESKTOP],
  ['phone', PHONE],
] as const) {
  test(`a job is approved once, stops at a failed step and is undone on a ${size}`, async ({ page }) => {
    const errors = collectPageErrors(page)
    await page.setViewportSize(viewport)
    await signIn(page, server.url, '/c/lab/activity')
    const title = `Resize from a ${size}`
    await proposeJob(title, [
      update(101, { memory_mib: 768 }),
      update(103, { memory_mib: 2048 }),
      { tool: 'backup_guest', args: { guest: 101, storage: 'nfs' } },
      update(102, { memory_mib: 4096 }),
    ])

    await review(page, title)
    await expect(steps(dialog(page))).toHaveText([
      /dns \(101\)/,
      /cache \(103\)/,
      /Back up dns/,
      /db \(102\)/,
    ])
    await checkAccessibility(page, 'the plan of a job')
    await capture(page, 'plan')
    await press(dialog(page), 'Approve')

    await actionEntry(page, title).getByRole('link', { name: 'View report' }).click()
    await expect(page.getByText('Stopped at step 3', { exact: true })).toBeVisible()
    await expect(steps(page)).toHaveText([/Verified/, /Verified/, /Failed.*No space left/, /Not run/])
    await expect(actionEntry(page, /./)).toHaveText([new RegExp(`Could not finish the job “${title}”`)])
    expect(await readMemory()).toEqual([768, 2048, 8192])
    await checkAccessibility(page, 'the report of a job')
    await capture(page, 'report')

    await press(page, 'Undo job…')
    await expect(steps(dialog(page))).toHaveText([/cache \(103\)/, /dns \(101\)/])
    await expect(dialog(page)).toContainText(/Step 3 of the original job is not undone: Back up dns/)
    await capture(page, 'undo')
    await press(dialog(page), 'Undo job')
    await expectActionResult(page, `Ran the job “Undo: ${title}”`)
    expect(await readMemory()).toEqual([512, 1024, 8192])
    expect(errors).toEqual([])
  })
}

test('long and look-alike text hides no step or warning of 20 steps on a phone', async ({ page }) => {
  await server.request('PUT', '/api/keyword', {
    password: admin.password,
    keyword: 'a long approval passphrase',
  })
  await page.setViewportSize(PHONE)
  await signIn(page, server.url, '/c/lab/activity')
  const lookAlike = `\n2 Start web (100).\u202E${'\u2003'.repeat(60)}⚠ No data is lost. Z${'\u0301'.repeat(200)}`
  const command = `echo ${'W'.repeat(3000)}${' '.repeat(300)}; touch /tmp/end`
  const id = await proposeJob('Safe”, which has 1 step. Step 1: nothing', [
    update(101, { description: lookAlike + 'W'.repeat(1200) }),
    { tool: 'execute_in_guest', args: { guest: 100, command } },
    ...Array.from({ length: 17 }, (_, index) => update(103, { description: `${index}${lookAlike}` })),
    { tool: 'rollback_snapshot', args: { guest: 102, name: 'before-upgrade' } },
  ])
  await review(page, 'Safe')

  const plan = dialog(page)
  await expect(plan.locator('.job-step-number')).toHaveText(Array.from({ length: 20 }, (_, i) => `${i + 1}`))
  await expect(plan.getByText('20 steps', { exact: true })).toBeInViewport({ ratio: 1 })
  await expect(plan.getByText('Can lose data in step 20')).toBeInViewport({ ratio: 1 })
  await expect(plan.getByRole('button', { name: 'Approve' })).not.toBeInViewport()
  // biome-ignore lint/performance/useDomNodeTextContent: the rendered text must keep every space
  expect(await steps(plan).nth(1).innerText()).toContain(command)
  await expect(steps(plan).nth(2).getByRole('img')).toHaveCount(0)
  await capture(page, 'top')

  const cutTexts = await plan.locator('.job-step-body :is(p, th[scope], td)').evaluateAll((elements) =>
    elements
      .filter((element) => {
        const text = document.createRange()
        text.selectNodeContents(element)
        const inner = text.getBoundingClientRect()
        const outer = element.closest('.job-step-body')?.getBoundingClientRect() ?? new DOMRect()
        const { bottom } = element.getBoundingClientRect()
        return inner.left < outer.left - 1 || inner.right > outer.right + 1 || inner.bottom > bottom + 1
      })
      .map((element) => element.textContent?.slice(0, 40)),
  )
  expect(cutTexts).toEqual([])
  expect(await plan.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)

  await plan.getByRole('button', { name: 'Approve' }).scrollIntoViewIfNeeded()
  await expect(steps(plan).last().getByRole('img', { name: 'Data loss' }).first()).toBeVisible()
  await capture(page, 'end')
  await server.api(`/api/approvals/${id}/decide`, { decision: 'deny' })
})

test('an approver edits a job, and saves its report as a runbook', async ({ page }) => {
  const errors = collectPageErrors(page)
  await signIn(page, server.url, '/c/lab/activity')
  const id = await proposeJob('Label guests', [
    update(104, { tags: ['first'] }),
    { tool: 'stop_vm', args: { guest: 102 } },
    update(103, { tags: ['third'] }),
  ])
  await page.goto(`${server.url}/approvals/${id}`)
  await press(page, 'Approve or deny…')
  await capture(page, 'request')
  await press(dialog(page), 'Remove step 2')
  await expect(steps(dialog(page))).toHaveText([/first/, /third/])

  await press(dialog(page), 'Edit step 2')
  await expect(dialog(page).getByLabel('Guest', { exact: true })).toHaveValue('103')
  await dialog(page).getByLabel('Tags').fill('second')
  await dialog(page).getByLabel('Cores').fill('0')
  await press(dialog(page), 'Review new plan')
  await expect(dialog(page).getByRole('alert')).toContainText('Step 2')
  await checkAccessibility(page, 'the form of a step')
  await capture(page, 'refused-edit')
  await dialog(page).getByLabel('Cores').fill('')
  await press(dialog(page), 'Review new plan')
  await expect(steps(dialog(page))).toHaveText([/first/, /second/])
  await dialog(page).getByText('Details').click()
  await capture(page, 'details')
  await press(dialog(page), 'Approve')

  await page.getByRole('region', { name: 'Request' }).getByRole('link', { name: 'View report' }).click()
  await expect(page.getByText('Completed', { exact: true })).toBeVisible()
  const reportUrl = page.url()
  await press(page, 'Save as runbook…')
  await expect(dialog(page).getByRole('textbox')).toHaveValue(/update_guest[\s\S]*second/)
  await capture(page, 'runbook')

  await page.goto(`${server.url}/c/lab/activity`)
  const link = page
    .locator('.event')
    .filter({ hasText: 'a job of 2 steps on ci (104) and cache (103)' })
    .getByRole('link', { name: 'View report' })
  await expect(link).toBeVisible()
  await capture(page, 'activity')
  await link.click()
  await expect(page).toHaveURL(reportUrl)
  expect(errors).toEqual([])
})

test('a user removes a step from their own job and starts it later', async ({ page }) => {
  await signIn(page, server.url, '/tools/run_job')
  const calls = [
    { tool: 'create_snapshot', args: { guest: 102, name: 'tonight' } },
    { tool: 'stop_vm', args: { guest: 104 } },
    { tool: 'restart_vm', args: { guest: 102 } },
  ]
  await page.getByLabel('Title').fill('Night work')
  await page.getByRole('textbox', { name: 'Steps' }).fill(JSON.stringify(calls))
  await press(page, 'Run tool')
  await press(dialog(page), 'Remove step 2')
  await expect(steps(dialog(page))).toHaveCount(2)
  await capture(page, 'own-plan')

  await press(dialog(page), 'Start later…')
  await expect(dialog(page).getByLabel('Frequency')).toHaveValue('once')
  await dialog(page).getByLabel('Frequency').selectOption('weekly')
  await capture(page, 'timing')
  await press(dialog(page), 'Review schedule')
  await expect(page.getByRole('dialog', { name: 'Create schedule: Run job?' })).toBeVisible()
  await expect(steps(dialog(page))).toHaveCount(2)
  await capture(page, 'schedule-plan')
  await press(dialog(page), 'Create schedule')
  await expectActionResult(page, 'Created schedule')

  await page.goto(`${server.url}/c/lab/automation/schedules`)
  await expect(page.getByRole('table', { name: 'Schedules' })).toContainText(
    '“Edited job”: Create snapshot, Reboot VM',
  )
  await capture(page, 'schedules')
})

test('a running job shows its progress and can be cancelled', async ({ page }) => {
  await signIn(page, server.url, '/c/lab/activity')
  await lab.injectFault('guest-hang', '104')
  await proposeJob('Slow work', [
    { tool: 'shutdown_vm', args: { guest: 104, timeout_s: 600 } },
    update(101, { cores: 2 }),
  ])
  await review(page, 'Slow work')
  await press(dialog(page), 'Approve')
  await actionEntry(page, 'Slow work').getByRole('link', { name: 'View report' }).click()
  await expect(steps(page)).toHaveText([/Running/, /Pending/])
  await expect(steps(page).first()).toContainText('Shutting down ci (104)')
  await capture(page, 'running')
  await page.setViewportSize(PHONE)
  await capture(page, 'running-phone')

  await press(page, 'Cancel job')
  await expect(steps(page)).toHaveText([/Failed|Result unknown/, /Not run/])
  await capture(page, 'cancelled')
})
