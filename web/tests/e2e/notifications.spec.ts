import { expect, type Page, test } from '@playwright/test'
import { fullChromium } from '../support/chromium.ts'
import { checkAccessibility, collectPageErrors, signIn } from '../support/pageHelpers.ts'
import { type Mail, type Push, Receiver } from '../support/receiver.ts'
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

test('adds and tests a channel, and an e-mail link opens the approval after sign-in', async ({
  page,
  browser,
}) => {
  const pageErrors = collectPageErrors(page)
  await signIn(page, server.url, '/settings/notifications')
  await expect(page.getByText('No channels')).toBeVisible()
  await checkAccessibility(page, 'no channels')

  await press(page, 'Add channel')
  await field(page, 'Display name').fill('Home mail')
  await field(page, 'Mail server').fill('127.0.0.1')
  await field(page, 'Port').fill(String(mail.ready.port))
  await field(page, 'Encryption').selectOption('none')
  await field(page, 'User (optional)').fill('jarvis')
  await field(page, 'Password (optional)').fill('guessed')
  await field(page, 'From').fill('jarvis@example.com')
  await field(page, 'To').fill('you@example.com')
  await checkAccessibility(page, 'channel form')
  await press(page, 'Add')
  await press(page, 'Test Home mail')
  await expect(page.getByRole('alert')).toContainText('Authentication credentials invalid')

  await press(page, 'Edit Home mail')
  await field(page, 'Password (optional)').fill('secret')
  await press(page, 'Save')
  await press(page, 'Test Home mail')
  await expect(page.getByRole('status').filter({ hasText: 'Response:' })).toBeVisible()
  await expect
    .poll(() => mail.messages.map(({ subject }) => subject).filter((subject) => subject.includes('Test')))
    .toEqual(['[Jarvis] Test notification for Home mail'])

  await page.getByText('Grouping and reminders').click()
  await field(page, 'Grouping delay (seconds)').fill('0')
  await press(page, 'Save schedule')
  await expect(page.getByRole('button', { name: 'Save schedule' })).toBeDisabled()
  await press(page, 'Edit Everything')
  await field(page, 'Quiet from').fill('22:00')
  await field(page, 'Quiet until').fill('07:00')
  await checkAccessibility(page, 'routing rule form')
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click()

  await server.api('/api/tools/execute', { tool: 'stop_vm', args: { guest: 104 } })
  // Depending on the time of day, the daily digest arrives too.
  const findRequests = () => mail.messages.filter(({ subject }) => subject.includes('Approval needed'))
  await expect.poll(findRequests).toHaveLength(1)
  const link = /https?:\S+\/approvals\/\S+/.exec(findRequests()[0]?.text ?? '')?.[0] ?? ''
  await press(page, 'Refresh')
  await expect(page.getByRole('list', { name: 'Messages' }).getByText('Approval needed')).toBeVisible()
  await checkAccessibility(page, 'delivery log')

  const phone = await browser.newPage()
  await phone.goto(link)
  await phone.getByLabel('User', { exact: true }).fill(admin.user)
  await phone.getByLabel('Password').fill(admin.password)
  await press(phone, 'Sign in')
  await expect(phone.getByRole('button', { name: /^(Review|Approve)/ }).first()).toBeVisible()
  expect(phone.url()).toBe(link)
  await phone.close()
  expect(pageErrors).toEqual([])
})

test('reports a failed push registration', async ({ page, context }) => {
  await context.grantPermissions(['notifications'])
  await signIn(page, server.url, '/settings/notifications')
  await press(page, 'Add channel')
  await field(page, 'Type').selectOption('push')
  await press(page, 'Add')
  await expect(page.getByRole('alert')).toContainText('could not register with its push service')
})

test('adds a browser and shows an encrypted push message', async ({ page, context }) => {
  const service = await Receiver.start<Push>('push')
  const { port, p256dh, auth } = service.ready
  await context.grantPermissions(['notifications'])
  // Only the subscription is faked, because tests must not depend on the browser vendor's push service.
  await page.addInitScript(
    ({ endpoint, keys }) => {
      const bytes = (text: string) =>
        Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (character) =>
          character.charCodeAt(0),
        )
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
  // Calling getNotifications() in the page would discard a notification that is about to be shown.
  const shown: Record<string, string>[] = []
  devtools.on('BackgroundService.backgroundServiceEventReceived', ({ backgroundServiceEvent: event }) => {
    shown.push(Object.fromEntries(event.eventMetadata.map(({ key, value }) => [key, value])))
  })
  await devtools.send('BackgroundService.startObserving', { service: 'notifications' })
  await devtools.send('BackgroundService.setRecording', { service: 'notifications', shouldRecord: true })
  await signIn(page, server.url, '/settings/notifications')
  await press(page, 'Add channel')
  await field(page, 'Type').selectOption('push')
  await field(page, 'Display name').fill('This laptop')
  await press(page, 'Add')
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
