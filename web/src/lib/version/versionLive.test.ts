import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { useConnectionStore } from '../api/connectionStore.ts'
import { reloadForNewVersion, watchForNewVersion } from './versionLive.ts'
import { useVersionStore } from './versionStore.ts'

const api = vi.hoisted(() => ({ getIndexHtml: vi.fn<() => Promise<string>>() }))
vi.mock('./versionApi.ts', () => api)

const html = (build: string) =>
  `<div id="root"></div><script type="module" crossorigin src="/assets/index-${build}.js"></script>`
/** Sets the build that the page is running. */
function setRunningBuild(build: string): void {
  const script = document.createElement('script')
  script.setAttribute('src', `/assets/index-${build}.js`)
  vi.spyOn(document, 'querySelector').mockReturnValue(script)
}
const state = () => useVersionStore.getState()

beforeAll(watchForNewVersion)

beforeEach(() => {
  setRunningBuild('old')
  useVersionStore.setState({ updateAvailable: false, chunkLoadFailed: false })
  useConnectionStore.setState({ status: 'connected' })
  sessionStorage.clear()
  api.getIndexHtml.mockReset()
})

afterEach(() => void vi.restoreAllMocks())

it('reports an update after a chunk error only if the server has another build', async () => {
  api.getIndexHtml.mockResolvedValueOnce(html('old'))
  dispatchEvent(new Event('vite:preloadError'))
  await vi.waitFor(() => expect(state()).toEqual({ updateAvailable: false, chunkLoadFailed: true }))
  api.getIndexHtml.mockResolvedValueOnce(html('new'))
  dispatchEvent(new Event('vite:preloadError'))
  await vi.waitFor(() => expect(state()).toEqual({ updateAvailable: true, chunkLoadFailed: false }))
})

it('checks the version after reconnecting', async () => {
  api.getIndexHtml.mockResolvedValue(html('new'))
  useConnectionStore.setState({ status: 'reconnecting' })
  expect(api.getIndexHtml).not.toHaveBeenCalled()
  useConnectionStore.setState({ status: 'connected' })
  await vi.waitFor(() => expect(state().updateAvailable).toBe(true))
})

it('does not mistake a proxy page for a new build', async () => {
  api.getIndexHtml.mockResolvedValueOnce('<h1>Sign in to the proxy</h1>')
  dispatchEvent(new Event('vite:preloadError'))
  await vi.waitFor(() => expect(state().chunkLoadFailed).toBe(true))
  expect(state().updateAvailable).toBe(false)
})

it('reloads only once per build', () => {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {})
  reloadForNewVersion()
  reloadForNewVersion()
  expect(reload).toHaveBeenCalledTimes(1)
  setRunningBuild('new')
  reloadForNewVersion()
  expect(reload).toHaveBeenCalledTimes(2)
})
