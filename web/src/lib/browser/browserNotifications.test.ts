import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { usePathname } from '../routing/navigation.ts'
import {
  setBrowserNotificationsEnabled,
  showBrowserNotification,
  useBrowserNotificationStore,
} from './browserNotifications.ts'

const shown = vi.fn()
const browser = {
  permission: 'default' as NotificationPermission,
  decision: 'granted' as NotificationPermission,
  throws: false,
  click: () => {},
}

class FakeNotification {
  static get permission() {
    return browser.permission
  }
  static requestPermission = vi.fn(async () => {
    browser.permission = browser.decision
    return browser.decision
  })
  onclick = () => {}
  close = () => {}
  constructor(title: string, options: NotificationOptions) {
    if (browser.throws) {
      throw new TypeError('Illegal constructor')
    }
    shown(title, options.body, options.tag)
    browser.click = () => this.onclick()
  }
}

const stubServiceWorker = (
  showNotification: (title: string, options: NotificationOptions) => Promise<void>,
) =>
  vi.stubGlobal('navigator', {
    serviceWorker: { getRegistration: async () => ({ active: {}, showNotification }) },
  })

const setHidden = (hidden: boolean) =>
  vi.spyOn(document, 'visibilityState', 'get').mockReturnValue(hidden ? 'hidden' : 'visible')

beforeEach(() => {
  Object.assign(browser, { permission: 'default', decision: 'granted', throws: false })
  shown.mockReset()
  FakeNotification.requestPermission.mockClear()
  vi.stubGlobal('Notification', FakeNotification)
  vi.stubGlobal('isSecureContext', true)
  useBrowserNotificationStore.setState({ wanted: false, denied: false })
})

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

it('requests the permission only when the user enables notifications', async () => {
  setHidden(true)
  showBrowserNotification('Node pve3 is offline', 'Lab', 'a', '/c/lab')
  expect(FakeNotification.requestPermission).not.toHaveBeenCalled()
  await setBrowserNotificationsEnabled(true)
  expect(FakeNotification.requestPermission).toHaveBeenCalledTimes(1)
  showBrowserNotification('Node pve3 is offline', 'Lab', 'a', '/c/lab')
  await vi.waitFor(() => expect(shown.mock.calls).toEqual([['Node pve3 is offline', 'Lab', 'a']]))
  browser.click()
  expect(usePathname.getState().path).toBe('/c/lab')
})

it('uses the service worker if there is one', async () => {
  setHidden(true)
  await setBrowserNotificationsEnabled(true)
  browser.throws = true
  const showNotification = vi.fn(async () => {})
  stubServiceWorker(showNotification)
  showBrowserNotification('Node pve3 is offline', 'Lab', 'a', '/c/lab')
  await vi.waitFor(() => expect(showNotification).toHaveBeenCalledTimes(1))
  expect(showNotification).toHaveBeenCalledWith(
    'Node pve3 is offline',
    expect.objectContaining({ body: 'Lab', tag: 'a', data: { href: '/c/lab' } }),
  )
})

it('ignores a browser that cannot show notifications', async () => {
  setHidden(true)
  await setBrowserNotificationsEnabled(true)
  browser.throws = true
  expect(() => showBrowserNotification('Node pve3 is offline', 'Lab', 'a', null)).not.toThrow()
  await Promise.resolve()
  expect(shown).not.toHaveBeenCalled()
})

it('shows no notification while the page is visible', async () => {
  setHidden(false)
  await setBrowserNotificationsEnabled(true)
  showBrowserNotification('Node pve3 is offline', 'Lab', 'a', '/c/lab')
  expect(shown).not.toHaveBeenCalled()
})

it('stays off and reports it when the browser denies the permission', async () => {
  browser.decision = 'denied'
  await setBrowserNotificationsEnabled(true)
  expect(useBrowserNotificationStore.getState()).toMatchObject({ wanted: false, denied: true })
})
