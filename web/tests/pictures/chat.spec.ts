import type { LLMock } from '@copilotkit/aimock'
import { expect, type Page, test } from '@playwright/test'
import { claudeSettings, qwenSettings, startMockLlm } from '../support/models.ts'
import { liveIndicator, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator } from '../support/stack.ts'
import { shoot, wear } from './shoot.ts'

test.describe.configure({ timeout: 300_000 })

let lab: Simulator
let models: LLMock
let server: Server

const answer = `**plex** is slow because its memory is nearly full: it has swapped since this morning.

| guest | memory | since |
|---|---:|---|
| plex | 97 % | 07:12 |
| nas | 61 % | – |

1. Give it 2 GiB more, or
2. stop the transcoding that runs in it.

\`\`\`sh
pct set 114 --memory 6144
pct reboot 114
\`\`\`

More is on [its page](/c/home/guest/114).`
const tale = Array.from({ length: 90 }, (_, i) => `word${i}`).join(' ')

test.beforeAll(async () => {
  ;[lab, models] = await Promise.all([Simulator.start('--scenario', 'homelab'), startMockLlm()])
  server = await Server.start([{ key: 'home', name: 'Home lab', simulator: lab }], {
    ...claudeSettings(models.url),
    ...qwenSettings(models.url),
  })
  models
    .on(
      { userMessage: 'so sluggish', hasToolResult: false },
      {
        content: 'I look at it and at its node.',
        toolCalls: [
          { id: 'call_1', name: 'get_guest_status', arguments: { guest: 114 } },
          { id: 'call_2', name: 'get_guest_status', arguments: { guest: 99999 } },
          { id: 'call_3', name: 'get_cluster_status', arguments: {} },
        ],
      },
    )
    .on({ userMessage: 'so sluggish', hasToolResult: true }, { content: answer })
    .on(
      { userMessage: 'want to dust', hasToolResult: false },
      { toolCalls: [{ id: 'call_4', name: 'shutdown_vm', arguments: { guest: 108 } }] },
    )
    .on({ userMessage: 'want to dust', hasToolResult: true }, { content: 'It waits for your word.' })
    .on({ userMessage: /Server notice, not a user message/ }, { content: 'It is down; dust away.' })
    .on(
      { userMessage: 'feels lonely', hasToolResult: false },
      { toolCalls: [{ id: 'call_5', name: 'shutdown_vm', arguments: { guest: 108 } }] },
    )
    .on({ userMessage: 'feels lonely', hasToolResult: true }, { content: 'I have shut down vm 108.' })
    .onMessage('endless', { content: tale }, { chunkSize: 9, latency: 700 })
    .onMessage('break off', { content: tale }, { chunkSize: 40, truncateAfterChunks: 4 })
    .onMessage('tale', { content: tale })
})

test.afterAll(async () => {
  await server?.stop()
  await models?.stop()
  await lab?.stop()
})

const log = (page: Page) => page.getByRole('log')
const ask = async (page: Page, words: string, who = '') => {
  if (who) {
    await page.getByLabel('Who answers').selectOption(who)
  }
  await page.getByLabel('Message').fill(words)
  await page.getByLabel('Message').press('Enter')
}
const over = (page: Page) => expect(page.getByRole('button', { name: 'Ask again' })).toBeVisible()
const begin = async (page: Page) => {
  await signIn(page, server.url, '/chat')
  await expect(liveIndicator(page)).toHaveText('Live')
}

test('nothing asked, and plain answers', async ({ page }) => {
  await begin(page)
  await shoot(page, 'chat-empty')
  await ask(page, 'what uses the most memory?')
  await over(page)
  await ask(page, 'how was the cpu of atlas over the last hour?', 'built-in')
  await expect(log(page).locator('figure')).toBeVisible()
  await shoot(page, 'chat-chart')
})

test('Markdown and tools', async ({ page }) => {
  await begin(page)
  await ask(page, 'why is plex so sluggish?', 'Claude')
  await expect(log(page).getByRole('table')).toBeVisible()
  await over(page)
  await shoot(page, 'chat-markdown')
  await log(page).getByText('Get guest status').last().click()
  await log(page).getByText('Claude', { exact: true }).click()
  await shoot(page, 'chat-tools-opened')
  await wear(page, 'light')
  await shoot(page, 'chat-light')
})

test('what waits for consent', async ({ page }) => {
  await begin(page)
  await ask(page, 'please shut down vm 108, I want to dust it', 'Claude')
  await expect(log(page)).toContainText('It waits for your word.')
  await over(page)
  await shoot(page, 'chat-waits')
  await wear(page, 'light')
  await shoot(page, 'chat-waits-light')
  await wear(page, 'dark')
  await log(page).getByRole('button', { name: 'Decide' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Approve' }).click()
  await expect(log(page)).toContainText('It is down; dust away.', { timeout: 60_000 })
  await shoot(page, 'chat-decided')
})

test('an offer, and a claim without a receipt', async ({ page }) => {
  await begin(page)
  await ask(page, 'I think the thing numbered 108 feels lonely', 'Claude')
  await expect(page.getByRole('button', { name: 'Yes, do it' })).toBeVisible()
  await shoot(page, 'chat-offer')
})

test('an answer that breaks off, one that is being given, a long conversation', async ({ page }) => {
  await begin(page)
  await ask(page, 'tell me, and break off', 'Claude')
  await over(page)
  await shoot(page, 'chat-error')
  for (let i = 0; i < 6; i++) {
    await ask(page, `tale number ${i}, please`)
    await expect(log(page).getByText(`tale number ${i}`)).toBeVisible()
    await over(page)
  }
  await shoot(page, 'chat-long')
  await page.getByRole('searchbox', { name: 'Search conversations' }).fill('dust')
  await expect(page.getByRole('navigation', { name: 'Conversations' }).getByRole('listitem')).toHaveCount(1)
  await shoot(page, 'chat-search')
  await page.goto(`${server.url}/chat`)
  await ask(page, 'an endless one', 'Claude')
  await expect(log(page)).toContainText('word3')
  await shoot(page, 'chat-streaming')
})
