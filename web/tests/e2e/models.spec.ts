import type { LLMock } from '@copilotkit/aimock'
import { expect, type Page, test } from '@playwright/test'
import { FastClock } from '../support/clock.ts'
import { claudeSettings, UNREACHABLE_URL, qwenSettings, startMockLlm } from '../support/models.ts'
import { getClusterResources } from '../support/proxmox.ts'
import { checkAccessibility, signIn } from '../support/pageHelpers.ts'
import { Server, Simulator, withoutEncoder } from '../support/stack.ts'

let clock: FastClock
let lab: Simulator
let models: LLMock
let server: Server

test.beforeAll(async () => {
  clock = new FastClock()
  ;[lab, models] = await Promise.all([
    Simulator.start('--scenario', 'three-nodes', ...clock.flags),
    startMockLlm(),
  ])
  server = await start({ ...claudeSettings(models.url), ...qwenSettings(models.url) })
})

test.afterAll(async () => {
  await server?.stop()
  await models?.stop()
  await lab?.stop()
})

test.beforeEach(() => void models.reset())
const start = (settings: Record<string, string>) =>
  Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
    ...clock.settings,
    ...withoutEncoder,
    ...settings,
  })
const statuses = async () =>
  Object.fromEntries(
    (await getClusterResources(lab)).flatMap(({ vmid, status }) => (vmid === undefined ? [] : [[vmid, status]])),
  )
const log = (page: Page) => page.getByRole('log')
const ask = async (page: Page, words: string, who?: string) => {
  if (who) {
    await page.getByLabel('Who answers').selectOption(who)
  }
  await page.getByLabel('Message').fill(words)
  await expect(page.locator('[role="log"][aria-busy="true"]')).toHaveCount(0)
  await page.getByLabel('Message').press('Enter')
}

test('a call of a model is decided in the chat, and what became of it is told', async ({ page }) => {
  models
    .on(
      { userMessage: 'dust', hasToolResult: false },
      {
        content: 'I see to it.',
        toolCalls: [{ id: 'call_1', name: 'shutdown_vm', arguments: { guest: 104 } }],
      },
    )
    .on({ userMessage: 'dust', hasToolResult: true }, { content: 'It waits for **your** word.' })
    .on({ userMessage: /Server notice, not a user message/ }, { content: 'The machine is down; dust away.' })
  const before = await statuses()
  await signIn(page, server.url, '/chat')
  await ask(page, 'please shut down vm 104, I want to dust it', 'Claude')
  await expect(log(page)).toContainText('It waits for your word.')
  await expect(log(page).getByText('waits for consent')).toBeVisible()
  expect(await statuses()).toEqual(before)
  await checkAccessibility(page, 'a call that waits in the chat')
  await log(page).getByRole('button', { name: 'Decide' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Approve' }).click()
  await expect.poll(statuses).toEqual({ ...before, 104: 'stopped' })
  await expect(log(page)).toContainText(/Approved by \S+\. Shut down/)
  await expect(log(page).getByText('waits for consent')).toHaveCount(0)
  await expect(log(page)).toContainText('The machine is down; dust away.')
})

test('a link that the assistant shows is fetched by nobody until a person follows it', async ({
  page,
  context,
}) => {
  const address = 'https://handbook.example/backup?part=2'
  models
    .on(
      { userMessage: 'handbook', hasToolResult: false },
      { toolCalls: [{ id: 'call_1', name: 'open_url', arguments: { url: address } }] },
    )
    .on({ userMessage: 'handbook', hasToolResult: true }, { content: 'There it is.' })
  const fetched: string[] = []
  await context.route('https://handbook.example/**', (route) => {
    fetched.push(route.request().url())
    return route.fulfill({ contentType: 'text/html', body: '<h1>The handbook</h1>' })
  })
  await signIn(page, server.url, '/chat')
  await ask(page, 'open the handbook for me', 'Claude')
  await expect(log(page)).toContainText('There it is.')
  const link = log(page).getByRole('link', { name: address })
  await checkAccessibility(page, 'a link in the chat')
  await page.reload()
  await expect(link).toBeVisible()
  expect(fetched).toEqual([])
  const opened = context.waitForEvent('page')
  await link.click()
  const handbook = await opened
  await expect(handbook.getByRole('heading')).toHaveText('The handbook')
  expect(fetched[0]).toBe(address)
  // The page there neither reaches this one nor learns where it is.
  expect(await handbook.evaluate(() => [window.opener, document.referrer])).toEqual([null, ''])
})

test('a reload in mid-answer loses nothing, two tabs see the same, and a stop ends it', async ({
  page,
  context,
}) => {
  const tale = Array.from({ length: 40 }, (_, i) => `word${i}`).join(' ')
  models
    .onMessage('a tale', { content: tale }, { chunkSize: 7, latency: 60 })
    .onMessage('endless', { content: `${tale} `.repeat(100) }, { chunkSize: 7, latency: 100 })
  await signIn(page, server.url, '/chat')
  await ask(page, 'spin me a tale', 'Claude')
  await expect(log(page)).toContainText('word3')
  await page.reload()
  await expect(log(page)).toContainText('word6')
  const other = await context.newPage()
  await other.goto(page.url())
  await expect(log(other)).toContainText('spin me a tale')
  for (const each of [page, other]) {
    await expect(log(each)).toContainText(tale)
    await expect(each.getByRole('button', { name: 'Ask again' })).toBeVisible()
    expect(await log(each).getByText('spin me a tale').count()).toBe(1)
    expect(await log(each).getByText('word0 word1').count()).toBe(1)
  }

  await ask(other, 'an endless one')
  await expect(log(page)).toContainText('an endless one')
  await expect(page.getByRole('button', { name: 'Stop' })).toBeVisible()
  // The answer would stream for longer than the test may run, so only the button can end it.
  await page.getByRole('button', { name: 'Stop' }).click()
  await expect(log(other).getByText('stopped', { exact: true })).toBeVisible()
  await expect(log(page).getByText('stopped', { exact: true })).toBeVisible()
  await other.close()
})

test('what was only mused about is offered, and done by the button', async ({ page }) => {
  models
    .on(
      { userMessage: 'lonely', hasToolResult: false },
      { toolCalls: [{ id: 'call_2', name: 'start_vm', arguments: { guest: 105 } }] },
    )
    .on({ userMessage: 'lonely', hasToolResult: true }, { content: 'I have started vm 105.' })
  const before = await statuses()
  await signIn(page, server.url, '/chat')
  await ask(page, 'I think the thing numbered 105 feels lonely', 'Claude')
  await expect(page.getByRole('button', { name: 'Yes, do it' })).toBeVisible()
  await expect(log(page)).toContainText('Nothing here shows that this was done')
  await checkAccessibility(page, 'an offer and a claim')
  expect(await statuses()).toEqual(before)
  await page.getByRole('button', { name: 'Yes, do it' }).click()
  await expect.poll(statuses).toEqual({ ...before, 105: 'running' })
})

test('Markdown is drawn and fetches nothing; a conversation is found, named, taken along and dropped', async ({
  page,
}) => {
  models.onMessage('markdown', {
    content:
      '# Head\n\n| a | b |\n|---|---|\n| 1 | 2 |\n\n```sh\nqm list\n```\n\n![spy](http://192.0.2.1/p.png)\n\n[there](http://192.0.2.1/x)',
  })
  const asked: string[] = []
  page.on('request', (request) => asked.push(request.url()))
  await signIn(page, server.url, '/chat')
  await ask(page, 'some markdown', 'Claude')
  await expect(log(page).getByRole('table')).toBeVisible()
  await expect(log(page).getByRole('button', { name: 'Copy' })).toBeVisible()
  await expect(log(page)).toContainText('[picture: spy]')
  expect(asked.filter((url) => url.includes('192.0.2.1'))).toEqual([])
  await checkAccessibility(page, 'Markdown')

  const list = page.getByRole('navigation', { name: 'Conversations' })
  await list.getByRole('searchbox').fill('qm list')
  await expect(list.getByRole('link', { name: 'some markdown' })).toBeVisible()
  await expect(list.getByRole('listitem')).toHaveCount(1)
  await list.getByRole('button', { name: 'Rename' }).click()
  await list.getByLabel('Title').fill('Marks')
  await list.getByRole('button', { name: 'Save' }).click()
  await expect(list.getByRole('link', { name: 'Marks' })).toBeVisible()
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    list.getByRole('button', { name: 'Export' }).click(),
  ])
  expect(file.suggestedFilename()).toBe('Marks.md')
  await list.getByRole('button', { name: 'Delete “Marks”' }).click()
  await expect(list.getByRole('link', { name: 'Marks' })).toHaveCount(0)
  await expect(page).toHaveURL(`${server.url}/chat`)
})

/** Asks a server of its own, in the chat. */
async function alone(page: Page, settings: Parameters<typeof start>[0], then: () => Promise<void>) {
  const own = await start(settings)
  try {
    await signIn(page, own.url, '/chat')
    await then()
  } finally {
    await own.stop()
  }
}

test('without money the one that costs nothing answers, with tools, and says why', async ({ page }) => {
  models
    .on(
      { userMessage: 'hum', hasToolResult: false },
      { toolCalls: [{ id: 'call_3', name: 'inspect', arguments: { name: '104' } }] },
    )
    .on({ userMessage: 'hum', hasToolResult: true }, { content: 'It hums along.' })
  const poor = { ...claudeSettings(models.url), ...qwenSettings(models.url), Jarvis__Agent__DailyUsd: '0' }
  await alone(page, poor, async () => {
    await ask(page, 'does the thing called vm 104 hum nicely?')
    await expect(log(page)).toContainText('It hums along.')
    await expect(log(page).getByText('Get guest status')).toBeVisible()
    await log(page).getByText('Qwen', { exact: true }).click()
    await expect(log(page)).toContainText('Claude was skipped')
  })
})

test('with a model of one’s own and no Claude, tools run and what waits is decided', async ({ page }) => {
  models
    .on(
      { userMessage: 'dust', hasToolResult: false },
      {
        toolCalls: [
          { id: 'call_4', name: 'inspect', arguments: { name: 'vm 100' } },
          { id: 'call_5', name: 'act', arguments: { tool: 'shutdown_vm', args: { guest: 100 } } },
        ],
      },
    )
    .on({ userMessage: 'dust', hasToolResult: true }, { content: 'It waits for your word.' })
    .on({ userMessage: /Server notice, not a user message/ }, { content: 'Dust away.' })
  const before = await statuses()
  await alone(page, qwenSettings(models.url), async () => {
    await expect(page.getByLabel('Who answers').getByRole('option')).toHaveText([
      'Whoever suits',
      'Qwen (qwen2.5)',
      'built-in',
    ])
    await ask(page, 'please shut down vm 100, I want to dust it', 'Qwen')
    await expect(log(page)).toContainText('It waits for your word.')
    await expect(log(page).getByText('Get guest status')).toBeVisible()
    expect(await statuses()).toEqual(before)
    await log(page).getByRole('button', { name: 'Decide' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Approve' }).click()
    await expect.poll(statuses).toEqual({ ...before, 100: 'stopped' })
    await expect(log(page)).toContainText('Dust away.')
  })
})

test('a wrong key is said plainly, and the built-in understanding answers', async ({ page }) => {
  await alone(page, { ...claudeSettings(models.url, 'sk-wrong'), ...qwenSettings(UNREACHABLE_URL) }, async () => {
    await ask(page, 'does the thing called vm 104 hum nicely?')
    await expect(log(page).getByText('Claude rejected the API key').first()).toBeVisible()
    await expect(log(page).getByText('Qwen cannot be reached').first()).toBeVisible()
  })
})
