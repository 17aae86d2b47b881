import { expect, type Page, test } from '@playwright/test'
import { actionEntry, expectActionResult, openActionEntry } from '../support/actionResults.ts'
import { FastClock } from '../support/clock.ts'
import { checkAccessibility, signIn } from '../support/pageHelpers.ts'
import { getClusterResources, proxmoxRequest } from '../support/proxmox.ts'
import { sendApiRequest } from '../support/send.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

async function startStack(clock?: FastClock): Promise<void> {
  lab = await Simulator.start('--scenario', 'three-nodes', ...(clock?.flags ?? []))
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], clock?.settings)
}

async function stopStack(): Promise<void> {
  await server?.stop()
  await lab?.stop()
}

/** Each guest's status, read from the simulator. */
const statuses = async () =>
  Object.fromEntries(
    (await getClusterResources(lab)).flatMap(({ vmid, status }) =>
      vmid === undefined ? [] : [[vmid, status]],
    ),
  )
const dialog = (page: Page) => page.locator('[role=dialog][aria-modal]')
const approvalsButton = (page: Page, count: number) =>
  page.getByRole('button', { name: `Approvals, ${count} pending` })

async function reviewApproval(page: Page, pendingCount = 1): Promise<void> {
  await approvalsButton(page, pendingCount).click()
  await page
    .getByRole('list', { name: 'Pending approvals' })
    .getByRole('button', { name: 'Review' })
    .first()
    .click()
}

const requestApproval = (tool: string, guest: number) =>
  server.api<{ approval: { id: string } }>('/api/tools/execute', { tool, args: { guest } })

test.describe('on a shared cluster', () => {
  test.beforeAll(() => startStack(new FastClock()))
  test.afterAll(stopStack)

  test('a disruptive action runs only after its plan is confirmed', async ({ page }) => {
    const before = await statuses()
    await signIn(page, server.url, '/c/lab/guest/104')
    const stop = page.getByRole('group', { name: 'Actions for ci' }).getByRole('button', { name: 'Stop' })
    await stop.click()
    await expect(dialog(page)).toContainText('Force stop ci (104) on pve3.')
    await expect(dialog(page)).toContainText('Unsaved data will be lost.')
    await checkAccessibility(page, 'a confirmation')
    await dialog(page).getByRole('button', { name: 'Cancel' }).click()
    await expect(dialog(page)).toHaveCount(0)
    expect(await statuses()).toEqual(before)

    await stop.click()
    await dialog(page).getByRole('button', { name: 'Stop VM' }).click()
    await expectActionResult(page, 'Stopped ci (104)')
    await expect.poll(statuses).toEqual({ ...before, 104: 'stopped' })
    await expect(page.getByRole('button', { name: 'Start', exact: true })).toBeVisible()
    await page.getByRole('button', { name: 'Start', exact: true }).click()
    await expect.poll(statuses).toEqual(before)
  })

  test('a pending call is denied, or approved after a change of its target has renewed its plan', {
    tag: '@journey',
  }, async ({ page }) => {
    const before = await statuses()
    await signIn(page, server.url, '/c/lab')
    await expect(approvalsButton(page, 0)).toBeVisible()

    const denied = await requestApproval('stop_vm', 104)
    await reviewApproval(page)
    await dialog(page).getByRole('button', { name: 'Deny…' }).click()
    await dialog(page).getByLabel('Reason').fill('not now')
    await dialog(page).getByRole('button', { name: 'Deny request' }).click()
    await expect(dialog(page)).toHaveCount(0)
    await expect(approvalsButton(page, 0)).toBeVisible()
    expect(
      await server.api<{ state: string; reason: string }>(`/api/approvals/${denied.approval.id}`),
    ).toMatchObject({ state: 'denied', reason: 'not now' })
    expect(await statuses()).toEqual(before)

    await requestApproval('stop_container', 101)
    await reviewApproval(page)
    await proxmoxRequest(lab, 'PUT', '/nodes/pve1/lxc/101/config', { hostname: 'resolver' })
    const [refused] = await Promise.all([
      page.waitForResponse((response) => response.url().endsWith('/decide')),
      dialog(page).getByRole('button', { name: 'Approve' }).click(),
    ])
    expect([refused.status(), ((await refused.json()) as { code: string }).code]).toEqual([409, 'DENY_STATE'])
    await expect(dialog(page).getByRole('alert')).toContainText('changed from dns to resolver')
    expect(await statuses()).toEqual(before)

    // An unrelated change leaves the new plan valid.
    await proxmoxRequest(lab, 'PUT', '/nodes/pve1/lxc/101/config', { description: 'Answers for the lab' })
    await checkAccessibility(page, 'an approval')
    await dialog(page).getByRole('button', { name: 'Approve' }).click()
    await expect.poll(statuses).toEqual({ ...before, 101: 'stopped' })
    await expect(approvalsButton(page, 0)).toBeVisible()
  })

  test('the kill switch denies pending calls and blocks actions while it is on', async ({ page }) => {
    const before = await statuses()
    await signIn(page, server.url, '/c/lab/guest/104')
    const pending = [await requestApproval('stop_vm', 104), await requestApproval('stop_container', 103)]
    const states = () =>
      Promise.all(
        pending.map(({ approval }) => server.api<{ state: string }>(`/api/approvals/${approval.id}`)),
      ).then((all) => all.map(({ state }) => state))
    await reviewApproval(page, 2)
    await expect(dialog(page).getByRole('button', { name: 'Approve' })).toBeVisible()
    await sendApiRequest(server, 'PUT', '/api/monitor/killswitch', { active: true })
    await expect(dialog(page)).toContainText('The kill switch denied this request.')
    await expect(dialog(page).getByRole('button', { name: 'Approve' })).toHaveCount(0)
    expect(await states()).toEqual(['denied', 'denied'])
    await expect(
      sendApiRequest(server, 'POST', `/api/approvals/${pending[1]?.approval.id}/decide`, {
        decision: 'approve',
      }),
    ).rejects.toThrow(/DENY_/)
    expect(await statuses()).toEqual(before)
    await sendApiRequest(server, 'PUT', '/api/monitor/killswitch', { active: false })
    await page.keyboard.press('Escape')

    pending.splice(0, 2, await requestApproval('stop_vm', 104))
    await page.getByRole('button', { name: 'Kill switch, off' }).click()
    const hold = page.getByRole('button', { name: 'Hold to turn on' })
    await hold.hover()
    await page.mouse.down()
    await expect(page.getByText('The kill switch is on.', { exact: true })).toBeVisible()
    await page.mouse.up()
    await checkAccessibility(page, 'the kill switch on')
    await page.keyboard.press('Escape')
    await expect(approvalsButton(page, 0)).toBeVisible()
    expect(await states()).toEqual(['denied'])
    expect(await statuses()).toEqual(before)
    await expect(page.getByRole('button', { name: 'Stop', exact: true })).toBeDisabled()

    await page.getByRole('button', { name: 'Kill switch, on' }).click()
    await page.getByRole('button', { name: 'Hold to turn off' }).hover()
    await page.mouse.down()
    await expect(page.getByText('The kill switch is on.')).toHaveCount(0)
    await page.mouse.up()
    await expect(page.getByRole('button', { name: 'Stop', exact: true })).toBeEnabled()
  })

  // Last, because it leaves a node offline.
  test('rebooting a node needs the correct passphrase', async ({ page }) => {
    const passphrase = 'correct horse'
    const getUptime = async () => {
      const { uptime } = await proxmoxRequest<{ uptime: number }>(lab, 'GET', '/nodes/pve2/status')
      return uptime
    }
    const before = await statuses()
    await sendApiRequest(server, 'PUT', '/api/keyword', { password: admin.password, keyword: passphrase })
    await signIn(page, server.url, '/c/lab/node/pve2')
    await page.getByRole('button', { name: 'Reboot node' }).click()
    await expect(dialog(page)).toContainText('2 running guests will be shut down first')
    await expect(dialog(page)).toContainText('starts at boot')
    const passphraseField = dialog(page).getByLabel('Approval passphrase')
    await passphraseField.fill('wrong horse')
    await checkAccessibility(page, 'the passphrase dialog')
    const uptimeBefore = await getUptime()
    await dialog(page).getByRole('button', { name: 'Reboot node' }).click()
    await expect(dialog(page).getByRole('alert')).toContainText('passphrase')
    await expect(passphraseField).toHaveValue('')
    expect(await getUptime()).toBeGreaterThanOrEqual(uptimeBefore)
    expect(await statuses()).toEqual(before)

    await passphraseField.fill(passphrase)
    await dialog(page).getByRole('button', { name: 'Reboot node' }).click()
    await expect(dialog(page)).toHaveCount(0)
    await expect(page.getByText('pve2 is down.')).toBeVisible()
    const nodes = await proxmoxRequest<{ node: string; status: string }[]>(lab, 'GET', '/nodes')
    expect(nodes.filter(({ status }) => status !== 'online').map(({ node }) => node)).toEqual(['pve2'])
    expect(await page.content()).not.toContain(passphrase)
  })
})

test.describe('on the real clock', () => {
  test.beforeEach(() => startStack())
  test.afterEach(stopStack)

  // The shortest approval timeout is one minute.
  if (process.env.JARVIS_LONG) {
    test('an undecided call expires while its dialog is open, and changes nothing', async ({ page }) => {
      const before = await statuses()
      const shortTimeoutServer = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
        Jarvis__Safety__ApprovalMinutes: '1',
      })
      try {
        await signIn(page, shortTimeoutServer.url, '/c/lab')
        const { approval } = await shortTimeoutServer.api<{ approval: { id: string } }>(
          '/api/tools/execute',
          {
            tool: 'stop_vm',
            args: { guest: 104 },
          },
        )
        await reviewApproval(page)
        await expect(dialog(page).getByRole('button', { name: 'Approve' })).toBeVisible()
        await expect(dialog(page)).toContainText('This request expired. Nothing was changed.', {
          timeout: 180_000,
        })
        await expect(dialog(page).getByRole('button', { name: 'Approve' })).toHaveCount(0)
        await checkAccessibility(page, 'an expired approval')
        expect(
          await shortTimeoutServer.api<{ state: string }>(`/api/approvals/${approval.id}`),
        ).toMatchObject({
          state: 'expired',
        })
        expect(await statuses()).toEqual(before)
      } finally {
        await shortTimeoutServer.stop()
      }
    })
  }

  test('a change is undone, and a running backup is cancelled', async ({ page }) => {
    const cores = async () =>
      (await proxmoxRequest<{ cores: number }>(lab, 'GET', '/nodes/pve3/qemu/104/config')).cores
    const before = await cores()
    await signIn(page, server.url, '/c/lab/guest/104')
    await page.getByRole('button', { name: 'More actions' }).click()
    await checkAccessibility(page, 'the menu of guest actions')
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: 'Edit…' }).first().click()
    await expect(dialog(page).getByLabel('Cores')).toHaveValue(String(before))
    await dialog(page)
      .getByLabel('Cores')
      .fill(String(before + 1))
    await expect(dialog(page)).toContainText(`the previous values (cores: ${before})`)
    await dialog(page).getByRole('button', { name: 'Save' }).click()
    await page.getByRole('button', { name: 'Undo change' }).click()
    expect(await cores()).toBe(before + 1)
    await dialog(page).getByRole('button', { name: 'Undo change' }).click()
    await expect.poll(cores).toBe(before)

    await page.goto(`${server.url}/c/lab/guest/104/backups`)
    await page.getByRole('button', { name: 'Back up now' }).click()
    await dialog(page).getByRole('button', { name: 'Back up now' }).click()
    await expect(actionEntry(page, 'Backing up ci (104)')).toContainText(/GiB of/)
    await page.reload()
    const running = await openActionEntry(page, 'Backing up ci (104)')
    await expect(running).toContainText(/GiB of/)
    await running.getByRole('button', { name: 'Show log' }).click()
    await expect(dialog(page)).toContainText('Starting Backup of VM 104')
    await page.keyboard.press('Escape')
    await running.getByRole('button', { name: 'Cancel' }).click()
    await actionEntry(page, 'Backup cancelled.').getByRole('link', { name: 'View in audit log' }).click()
    const rows = page.getByRole('list', { name: 'Audit entries' }).getByRole('listitem')
    await expect(rows.first()).toContainText('backup_guest · intent')
    await expect(
      rows.filter({ hasText: 'backup_guest · outcome' }).getByText('Unknown', { exact: true }),
    ).toBeVisible()
  })
})
