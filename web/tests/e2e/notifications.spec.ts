import { expect, type Page, test } from '@playwright/test'
import { fullChromium } from '../support/chromium.ts'
import { type Mail, type Push, Receiver } from '../support/receiver.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

test.use({ launchOptions: fullChromium })

let lab: Simulator
let mail: Receiver<Mail>
let server: Server

test.beforeAll(async () => {
  ;[lab, mail] = await Promise.all([
    Simulator.start('--scenario', 'three-nodes'),
    Receiver.start<Mail>('smtp'),
  ])
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
  mail?.stop()
})

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const field = (page: Page, name: string) => page.getByLabel(name, { exact: true })

test('a channel is added, tested, and a mail leads past the sign-in to what waits', async ({
  page,
  browser,
}) => {
  const found = collectPageErrors(page)
  await signIn(page, server.url, '/settings/notifications')
  await expect(page.getByText('Nobody is told yet')).toBeVisible()
  await checkAccessibility(page, 'no channel yet')

  await press(page, 'Add a channel')
  await field(page, 'Name').fill('Home mail')
  await field(page, 'Mail server').fill('127.0.0.1')
  await field(page, 'Port').fill(String(mail.ready.port))
  await field(page, 'Encryption').selectOption('none')
  await field(page, 'User, if it wants one').fill('jarvis')
  await field(page, 'Password, if it wants one').fill('guessed')
  await field(page, 'From').fill('jarvis@example.com')
  await field(page, 'To').fill('you@example.com')
  await checkAccessibility(page, 'the form of a channel')
  await press(page, 'Add it')
  await press(page, 'Test Home mail')
  await expect(page.getByRole('alert')).toContainText('Authentication credentials invalid')

  await press(page, 'Edit Home mail')
  await field(page, 'Password, if it wants one').fill('secret')
  await press(page, 'Save')
  await press(page, 'Test Home mail')
  await expect(page.getByRole('status').filter({ hasText: 'The other side said' })).toBeVisible()
  await expect
    .poll(() => mail.messages.map(({ subject }) => subject))
    .toEqual(['[Jarvis] Test notification for Home mail'])

  await field(page, 'Wait for the outcome, in seconds').fill('0')
  await press(page, 'Save the times')
  await expect(page.getByRole('button', { name: 'Save the times' })).toBeDisabled()
  await press(page, 'Edit Everything')
  await field(page, 'Quiet from').fill('22:00')
  await field(page, 'Quiet until').fill('07:00')
  await checkAccessibility(page, 'the form of a route')
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click()

  await server.api('/api/tools/execute', { tool: 'stop_vm', args: { guest: 104 } })
  await expect.poll(() => mail.messages.length).toBe(2)
  expect(mail.messages[1]?.subject).toContain('Approval needed')
  const link = /https?:\S+\/approvals\/\S+/.exec(mail.messages[1]?.text ?? '')?.[0] ?? ''
  await press(page, 'Look again')
  await expect(page.getByRole('list', { name: 'Messages' }).getByText('Approval needed')).toBeVisible()
  await checkAccessibility(page, 'what was sent')

  const phone = await browser.newPage()
  await phone.goto(link)
  await phone.getByLabel('User').fill(admin.user)
  await phone.getByLabel('Password').fill(admin.password)
  await press(phone, 'Sign in')
  await expect(phone.getByRole('button', { name: 'Decide' }).first()).toBeVisible()
  expect(phone.url()).toBe(link)
  await phone.close()
  expect(found).toEqual([])
})

test('a browser that its push service does not take is told so', async ({ page, context }) => {
  await context.grantPermissions(['notifications'])
  await signIn(page, server.url, '/settings/notifications')
  await press(page, 'Add a channel')
  await field(page, 'By').selectOption('push')
  await press(page, 'Add it')
  await expect(page.getByRole('alert')).toContainText('did not register it with its push service')
})

test('a browser is added, and shows what only it can read', async ({ page, context }) => {
  const service = await Receiver.start<Push>('push')
  const { port, p256dh, auth } = service.ready
  await context.grantPermissions(['notifications'])
  // All of it is the browser's own but for the service of its vendor, which no test may lean on.
  await page.addInitScript(
    ({ endpoint, keys }) => {
      const bytes = (text: string) =>
        Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (each) => each.charCodeAt(0))
      PushManager.prototype.subscribe = () =>
        Promise.resolve({
          endpoint,
          getKey: (name: 'p256dh' | 'auth') => bytes(keys[name]).buffer,
        } as unknown as PushSubscription)
    },
    { endpoint: `http://127.0.0.1:${port}/push/one`, keys: { p256dh: p256dh ?? '', auth: auth ?? '' } },
  )
  const devtools = await context.newCDPSession(page)
  const workers: string[] = []
  devtools.on('ServiceWorker.workerRegistrationUpdated', ({ registrations }) =>
    workers.push(...registrations.map(({ registrationId }) => registrationId)),
  )
  await devtools.send('ServiceWorker.enable')
  // Asking the page for its notifications would take away one that is just about to be shown.
  const shown: Record<string, string>[] = []
  devtools.on('BackgroundService.backgroundServiceEventReceived', ({ backgroundServiceEvent: event }) => {
    shown.push(Object.fromEntries(event.eventMetadata.map(({ key, value }) => [key, value])))
  })
  await devtools.send('BackgroundService.startObserving', { service: 'notifications' })
  await devtools.send('BackgroundService.setRecording', { service: 'notifications', shouldRecord: true })
  await signIn(page, server.url, '/settings/notifications')
  await press(page, 'Add a channel')
  await field(page, 'By').selectOption('push')
  await field(page, 'Name').fill('This laptop')
  await press(page, 'Add it')
  await press(page, 'Test This laptop')
  await expect.poll(() => service.messages.length).toBe(1)

  const message = service.messages[0]?.message
  await devtools.send('ServiceWorker.deliverPushMessage', {
    origin: server.url,
    registrationId: workers.at(-1) ?? '',
    data: JSON.stringify(message),
  })
  await expect
    .poll(() => shown)
    .toEqual([{ Title: 'Test notification for This laptop', Body: message?.body }])
  service.stop()
})
