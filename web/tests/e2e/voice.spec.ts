import { readFileSync, rmSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { recordAudioOutput } from '../support/audioOutput.ts'
import {
  microphoneClipPath,
  synthesizeMicrophoneInput,
  trackVoiceTurns,
  voiceModelSettings,
  withMicrophone,
} from '../support/microphone.ts'
import { signIn } from '../support/pageHelpers.ts'
import { getClusterResources, proxmoxRequest } from '../support/proxmox.ts'
import { Server, Simulator, withoutEncoder } from '../support/stack.ts'

test.use(withMicrophone)

const VOICES = ['slt', 'rms', 'en-us', 'en-gb', 'kal16', 'awb']
const CONFIRMATION = 'yes please'
const QUICK_COMMANDS = [
  'start spare',
  'please start container one oh six',
  'take a snapshot of web',
  'is web running',
  'how full is tank',
  'which guests are stopped',
]
/** The utterance, expected transcript and expected tool calls. Speech not addressed to Jarvis has no transcript. */
const allCommands = readFileSync(
  resolve(import.meta.dirname, '../../../tests/Server.Tests/Server/Voice/commands.tsv'),
  'utf8',
)
  .split('\n')
  .filter(Boolean)
  .map((line) => line.split('\t') as [utterance: string, transcript: string, tools: string])

let lab: Simulator
let server: Server

async function startServers(): Promise<void> {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }], {
    ...voiceModelSettings,
    ...withoutEncoder,
  })
}

async function stopServers(): Promise<void> {
  await server?.stop()
  await lab?.stop()
}

test.beforeAll(startServers)
test.afterAll(async () => {
  await stopServers()
  rmSync(dirname(microphoneClipPath), { recursive: true, force: true })
})

interface Line {
  readonly role: string
  readonly text: string
  readonly tools: readonly { readonly name: string; readonly args: Readonly<Record<string, unknown>> }[]
}

async function getLines(page: Page): Promise<readonly Line[]> {
  await page.waitForURL(/\/chat\/./)
  const conversation = new URL(page.url()).pathname.split('/')[2]
  return (await server.api<{ lines: readonly Line[] }>(`/api/chat/sessions/${conversation}`)).lines
}

/** Returns each request with the tool calls of its answer, or of the answer to its confirmation. */
function getRequests(lines: readonly Line[]): readonly (readonly [string, string])[] {
  return lines.flatMap(({ role, text }, i) => {
    if (role !== 'user' || text === CONFIRMATION) {
      return []
    }
    const next = lines.findIndex((line, index) => index > i && line.role === 'user')
    const tools = lines[(lines[next]?.text === CONFIRMATION ? next : i) + 1]?.tools ?? []
    const calls = tools.map(({ name, args }) => [name, ...Object.values(args)].join(' '))
    return [[text, calls.join('; ').toLowerCase()] as const]
  })
}

const countWords = (commands: readonly (readonly [string, string, ...unknown[]])[]) =>
  commands.flatMap(([, transcript]) => transcript.split(' ')).length

for (const noisy of process.env.JARVIS_LONG ? [false, true] : [false]) {
  const commands = process.env.JARVIS_LONG
    ? allCommands
    : allCommands.filter(([utterance]) => QUICK_COMMANDS.includes(utterance))
  test(`${commands.length} spoken commands${noisy ? ' with fan noise' : ''} are recognized, run and answered aloud`, async ({
    page,
  }) => {
    test.setTimeout(240_000 + commands.length * 30_000)
    // Reset the cluster, because the previous test has already run these commands.
    if (noisy) {
      await stopServers().then(startServers)
    }
    const played = await recordAudioOutput(page)
    const startTurn = trackVoiceTurns(page)
    await signIn(page, server.url, '/chat')
    await page.getByRole('heading', { name: 'Assistant' }).waitFor({ state: 'attached' })
    await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur())

    async function speak(utterance: string, expected: string, voice: string | undefined, hasNoise: boolean) {
      const speechEndSeconds = synthesizeMicrophoneInput(utterance, voice, hasNoise)
      const before = (await played()).seconds
      const turn = startTurn()
      await page.keyboard.down(' ')
      await expect.poll(() => turn.sentSeconds, { intervals: [50] }).toBeGreaterThan(speechEndSeconds)
      // The partial transcript is shown.
      if (expected) {
        await expect(page.getByRole('status').filter({ hasText: /^Listening… \w/ })).toBeVisible()
      }
      await page.keyboard.up(' ')
      await expect.poll(() => turn.finished, { intervals: [50] }).toBe(true)
      if (turn.transcript) {
        await expect.poll(async () => (await played()).seconds).toBeGreaterThan(before + 0.3)
      }
      return turn.transcript
    }

    const transcripts: string[] = []
    for (const [i, [utterance, expected]] of commands.entries()) {
      const transcript = await speak(
        utterance,
        expected,
        VOICES[(i + (noisy ? 1 : 0)) % VOICES.length],
        noisy,
      )
      transcripts.push(transcript)
      const lines = transcript ? await getLines(page) : []
      if (
        lines[lines.findLastIndex(({ role }) => role === 'user') + 1]?.text.endsWith('Say yes to confirm.')
      ) {
        expect(await speak(CONFIRMATION, '', 'slt', false)).toBe(CONFIRMATION)
      }
    }
    expect((await played()).peak).toBeGreaterThan(0.05)

    const misrecognized = commands.filter(([, expected], i) => transcripts[i] !== expected)
    expect(
      countWords(misrecognized),
      `${misrecognized.join('\n')}\n${transcripts.join('\n')}`,
    ).toBeLessThanOrEqual(countWords(commands) / 50)
    expect(misrecognized.filter(([, expected]) => expected === '')).toEqual([])
    const requests = getRequests(await getLines(page))
    expect(requests.map(([text]) => text)).toEqual(transcripts.filter(Boolean))
    for (const [text, tools] of requests) {
      // Timestamps depend on the current date, so they are not compared.
      const expectedCalls = commands.find(([, expected]) => expected === text)?.[2].replace(/ \d{4}-.*/, '')
      if (expectedCalls !== undefined) {
        expect(`${text}: ${tools}`).toContain(`${text}: ${expectedCalls.toLowerCase()}`)
      }
    }

    const guests = await getClusterResources(lab)
    const findGuest = (vmid: number) => guests.find((guest) => guest.vmid === vmid)
    expect(
      [findGuest(105)?.status, findGuest(106)?.status],
      `misrecognized: ${misrecognized.join('\n')}`,
    ).toEqual(['running', 'running'])
    const snapshots = await proxmoxRequest<readonly unknown[]>(
      lab,
      'GET',
      `/nodes/${findGuest(100)?.node}/qemu/100/snapshot`,
    )
    // The list always includes the “current” entry.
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
    const getUserMedia = MediaDevices.prototype.getUserMedia
    MediaDevices.prototype.getUserMedia = async function (...constraints) {
      const stream = await getUserMedia.apply(this, constraints)
      tracks.push(...stream.getTracks())
      return stream
    }
  })
  await signIn(page, server.url, '/chat')
  const wakeWordButton = page.getByRole('button', { name: 'Wake word' })
  await wakeWordButton.click()
  await expect(wakeWordButton).toHaveAttribute('aria-pressed', 'true')
  await expect(page.getByRole('log')).toContainText('is vm 104 running')
  await expect.poll(async () => (await played()).seconds).toBeGreaterThan(0.5)
  await expect(page.getByRole('status').filter({ hasText: 'Say “hey Jarvis”' })).toBeVisible()

  const getTrackStates = () =>
    page.evaluate(() =>
      (Reflect.get(globalThis, 'tracks') as MediaStreamTrack[]).map((track) => track.readyState),
    )
  expect(await getTrackStates()).toEqual(['live'])
  await page.getByRole('link', { name: 'Activity' }).first().click()
  await expect.poll(getTrackStates).toEqual(['ended'])
})
