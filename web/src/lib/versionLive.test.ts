import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { useConnectionStore } from './connectionStore.ts'
import { useVersionStore } from './versionStore.ts'
import { watchForNewVersion, reloadForNewVersion } from './versionLive.ts'

const api = vi.hoisted(() => ({ page: vi.fn<() => Promise<string>>() }))
vi.mock('./versionApi.ts', () => api)

const html = (build: string) =>
  `<div id="root"></div><script type="module" crossorigin src="/assets/index-${build}.js"></script>`
/** The build of which this page is. */
function ran(build: string): void {
  const script = document.createElement('script')
  script.setAttribute('src', `/assets/index-${build}.js`)
  vi.spyOn(document, 'querySelector').mockReturnValue(script)
}
const state = () => useVersionStore.getState()

beforeAll(watchForNewVersion)

beforeEach(() => {
  ran('old')
  useVersionStore.setState({ updateAvailable: false, chunkLoadFailed: false })
  useConnectionStore.setState({ status: 'connected' })
  sessionStorage.clear()
  api.page.mockReset()
})

afterEach(() => void vi.restoreAllMocks())

it('a part that is gone is news only when the server has another version', async () => {
  api.page.mockResolvedValueOnce(html('old'))
  dispatchEvent(new Event('vite:preloadError'))
  await vi.waitFor(() => expect(state()).toEqual({ newer: false, partMissing: true }))
  api.page.mockResolvedValueOnce(html('new'))
  dispatchEvent(new Event('vite:preloadError'))
  await vi.waitFor(() => expect(state()).toEqual({ newer: true, partMissing: false }))
})

it('a server that comes back is asked for its version', async () => {
  api.page.mockResolvedValue(html('new'))
  useConnectionStore.setState({ status: 'reconnecting' })
  expect(api.page).not.toHaveBeenCalled()
  useConnectionStore.setState({ status: 'connected' })
  await vi.waitFor(() => expect(state().updateAvailable).toBe(true))
})

it('whatever else answers at that address is no new version', async () => {
  api.page.mockResolvedValueOnce('<h1>Sign in to the proxy</h1>')
  dispatchEvent(new Event('vite:preloadError'))
  await vi.waitFor(() => expect(state().chunkLoadFailed).toBe(true))
  expect(state().updateAvailable).toBe(false)
})

it('a display moves on once from each build, so that an old page from a cache is no endless turning', () => {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {})
  reloadForNewVersion()
  reloadForNewVersion()
  expect(reload).toHaveBeenCalledTimes(1)
  ran('new')
  reloadForNewVersion()
  expect(reload).toHaveBeenCalledTimes(2)
})
