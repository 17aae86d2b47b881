import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { setTimeout as delay } from 'node:timers/promises'
import { expect, test } from '@playwright/test'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'

const TOKEN = `4242424242:${'a'.repeat(35)}`
const CHAT = { id: 1001, type: 'private' }

const updates: { update_id: number; message: unknown }[] = []
const replies: string[] = []

/** Only what the settings need. The server's tests have the complete stand-in. */
async function callBotApi(method: string, args: { offset?: number; text?: string }): Promise<unknown> {
  if (method === 'getMe') {
    return { id: 4242424242, is_bot: true, first_name: 'Jarvis', username: 'lab_bot' }
  }
  if (method === 'getUpdates') {
    await delay(200)
    const confirmed = updates.filter(({ update_id }) => update_id < (args.offset ?? 0))
    updates.splice(0, confirmed.length)
    return updates
  }
  replies.push(args.text ?? '')
  return { message_id: replies.length, chat: CHAT, date: 1 }
}

const botApi = createServer(async (request, response) => {
  const args = await json(request).catch(() => ({}))
  const result = await callBotApi(request.url?.split('/').at(-1) ?? '', args as object)
  response.setHeader('content-type', 'application/json').end(JSON.stringify({ ok: true, result }))
})

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  await once(botApi.listen(0, '127.0.0.1'), 'listening')
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
  botApi.close()
})

test('turns on the chat, links an account with a code, and unlinks it', async ({ page }) => {
  const pageErrors = collectPageErrors(page)
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const field = (name: string) => page.getByLabel(name, { exact: true })
  await signIn(page, server.url, '/settings/telegram')
  await press('Connect Telegram')
  await field('Display name').fill('Phone')
  await field('Bot token').fill(TOKEN)
  await field('Chat').fill(String(CHAT.id))
  await field('Bot API server (optional)').fill(`http://127.0.0.1:${(botApi.address() as AddressInfo).port}`)
  await press('Add')
  const bot = page.getByRole('region', { name: 'Telegram bot' })
  await bot.getByRole('button', { name: 'Test Phone' }).click()
  await expect(bot.getByRole('status')).toContainText('Sent in')

  await page.getByRole('switch', { name: 'Chat with linked users in Telegram' }).click()
  await press('Save settings')
  await expect(page.getByText('The chat with @lab_bot is on.')).toBeVisible()
  await checkAccessibility(page, 'Telegram settings')

  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(`${server.url}/settings/account`)
  await press('Link Telegram')
  const text = await page.getByText(/^\/start \w{20}$/).textContent()
  await checkAccessibility(page, 'Telegram code')
  const from = { id: CHAT.id, is_bot: false, first_name: 'Ann', username: 'ann' }
  updates.push({
    update_id: 1,
    message: { message_id: 1, from, chat: CHAT, date: Math.floor(Date.now() / 1000), text },
  })
  await expect(page.getByText(/Linked to @ann since/)).toBeVisible()
  await expect.poll(() => replies.join()).toContain('Linked to the Jarvis account')

  await press('Unlink Telegram')
  await expect(page.getByRole('button', { name: 'Link Telegram', exact: true })).toBeVisible()
  expect(pageErrors).toEqual([])
})
