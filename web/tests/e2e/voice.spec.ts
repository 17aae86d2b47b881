import { readFileSync, rmSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { expect, test } from '@playwright/test'
import { recordAudioOutput } from '../support/audioOutput.ts'
import { microphoneClipPath, trackVoiceTurns, voiceModelSettings, synthesizeMicrophoneInput, withMicrophone } from '../support/microphone.ts'
import { proxmoxRequest, getClusterResources } from '../support/proxmox.ts'
import { signIn } from '../support/pageHelpers.ts'
import { Server, Simulator, withoutEncoder } from '../support/stack.ts'

test.use(withMicrophone)

const VOICES = ['slt', 'rms', 'en-us', 'en-gb', 'kal16', 'awb']
const FEW = [
  'start spare',
  'please start container one oh six',
  'take a snapshot of web',
  'is web running',
  'how full is tank',
  'which guests are stopped',
]
/** What is said, what is to be heard, and the tools that are to be called; nothing is to be heard of what is meant for
 * others. */
const all = readFileSync(
  resolve(import.meta.dirname, '../../../tests/Server.Tests/Voice/commands.tsv'),
  'utf8',
)
  .split('\n')
  .filter(Boolean)
  .map((line) => line.split('\t') as [said: string, heard: string, tools: string])

let lab: Simulator
let server: Server

async function begin(): Promise<void> {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], { ...voiceModelSettings, ...withoutEncoder })
}

async function end(): Promise<void> {
  await server?.stop()
  await lab?.stop()
}

test.beforeAll(begin)
test.afterAll(async () => {
  await end()
  rmSync(dirname(microphoneClipPath), { recursive: true, force: true })
})

interface Line {
  readonly role: string
  readonly text: string
  readonly tools: readonly { readonly name: string; readonly args: Readonly<Record<string, unknown>> }[]
}

/** What was asked, each with the tools that were called for it. */
async function asked(conversation: string): Promise<readonly (readonly [string, string])[]> {
  const { lines } = await server.api<{ lines: readonly Line[] }>(`/api/chat/sessions/${conversation}`)
  return lines.flatMap(({ role, text }, i) => {
    if (role !== 'user') {
      return []
    }
    const tools = lines[i + 1]?.tools ?? []
    const calls = tools.map(({ name, args }) => [name, ...Object.values(args)].join(' '))
    return [[text, calls.join('; ').toLowerCase()] as const]
  })
}

const words = (said: readonly (readonly [string, string, ...unknown[]])[]) =>
  said.flatMap(([, heard]) => heard.split(' ')).length

for (const noisy of process.env.JARVIS_LONG ? [false, true] : [false]) {
  const commands = process.env.JARVIS_LONG ? all : all.filter(([said]) => FEW.includes(said))
  test(`${commands.length} spoken commands${noisy ? ' beside a fan' : ''} are recognized, run and answered aloud`, async ({
    page,
  }) => {
    test.setTimeout(240_000 + commands.length * 30_000)
    // What was done before must not be done already.
    if (noisy) {
      await end().then(begin)
    }
    const played = await recordAudioOutput(page)
    const next = trackVoiceTurns(page)
    await signIn(page, server.url, '/chat')
    await page.getByRole('heading', { name: 'Assistant' }).waitFor({ state: 'attached' })
    await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur())

    const heard: string[] = []
    for (const [i, [said, expected]] of commands.entries()) {
      const lasts = synthesizeMicrophoneInput(said, VOICES[(i + (noisy ? 1 : 0)) % VOICES.length], noisy)
      const before = (await played()).seconds
      const turn = next()
      await page.keyboard.down(' ')
      await expect.poll(() => turn.sentSeconds, { intervals: [50] }).toBeGreaterThan(lasts)
      // What is understood so far is shown.
      if (expected) {
        await expect(page.getByRole('status').filter({ hasText: /^Listening… \w/ })).toBeVisible()
      }
      await page.keyboard.up(' ')
      await expect.poll(() => turn.finished, { intervals: [50] }).toBe(true)
      if (turn.transcript) {
        await expect.poll(async () => (await played()).seconds).toBeGreaterThan(before + 0.3)
      }
      heard.push(turn.transcript)
    }
    expect((await played()).peak).toBeGreaterThan(0.05)

    const wrong = commands.filter(([, expected], i) => heard[i] !== expected)
    expect(words(wrong), `${wrong.join('\n')}\n${heard.join('\n')}`).toBeLessThanOrEqual(words(commands) / 50)
    expect(wrong.filter(([, expected]) => expected === '')).toEqual([])
    const done = await asked(new URL(page.url()).pathname.split('/')[2] ?? '')
    expect(done.map(([text]) => text)).toEqual(heard.filter(Boolean))
    for (const [text, tools] of done) {
      // Times are those of the day.
      const wanted = commands.find(([, expected]) => expected === text)?.[2].replace(/ \d{4}-.*/, '')
      if (wanted !== undefined) {
        expect(`${text}: ${tools}`).toContain(`${text}: ${wanted.toLowerCase()}`)
      }
    }

    const guests = await getClusterResources(lab)
    const of = (vmid: number) => guests.find((guest) => guest.vmid === vmid)
    expect([of(105)?.status, of(106)?.status], `misheard: ${wrong.join('\n')}`).toEqual([
      'running',
      'running',
    ])
    const snapshots = await proxmoxRequest<readonly unknown[]>(lab, 'GET', `/nodes/${of(100)?.node}/qemu/100/snapshot`)
    // The present counts as one.
    expect(snapshots.length).toBeGreaterThan(1)
    await expect(page.getByRole('log')).toContainText(/Started spare( \(105\))?\./)
  })
}

test('listens for the wake word until the page is left', async ({ page }) => {
  synthesizeMicrophoneInput('hey jarvis is v m one oh four running')
  const played = await recordAudioOutput(page)
  await page.addInitScript(() => {
    const tracks: MediaStreamTrack[] = []
    Object.assign(globalThis, { tracks })
    const open = MediaDevices.prototype.getUserMedia
    MediaDevices.prototype.getUserMedia = async function (...wanted) {
      const stream = await open.apply(this, wanted)
      tracks.push(...stream.getTracks())
      return stream
    }
  })
  await signIn(page, server.url, '/chat')
  const open = page.getByRole('button', { name: 'Listen for “hey Jarvis”' })
  await open.click()
  await expect(open).toHaveAttribute('aria-pressed', 'true')
  await expect(page.getByRole('log')).toContainText('is vm 104 running')
  await expect.poll(async () => (await played()).seconds).toBeGreaterThan(0.5)
  await expect(page.getByRole('status').filter({ hasText: 'Say “hey Jarvis”' })).toBeVisible()

  const opened = () =>
    page.evaluate(() => (Reflect.get(globalThis, 'tracks') as MediaStreamTrack[]).map((t) => t.readyState))
  expect(await opened()).toEqual(['live'])
  await page.getByRole('link', { name: 'Activity' }).first().click()
  await expect.poll(opened).toEqual(['ended'])
})
