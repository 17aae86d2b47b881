import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { useNoticeStore } from '../../../lib/noticeStore.ts'
import { setToolRun, useToolRunStore } from '../store.ts'
import { sendWhenApproved } from './browserUpload.ts'

vi.mock('../../../lib/async/sleep.ts', () => ({ sleep: () => Promise.resolve() }))

/** Returns the tray's notices. Without a status, the connection is lost. */
async function upload(status: number | null): Promise<string[]> {
  vi.stubGlobal('fetch', async ({ method }: Request) => {
    if (method === 'GET') {
      return Response.json(true)
    }
    if (status === null) {
      throw new TypeError('Failed to fetch')
    }
    return new Response(null, { status })
  })
  await sendWhenApproved('one', new File(['content'], 'debian.iso'))
  return useNoticeStore.getState().notices.map(({ title, description }) => `${title}: ${description}`)
}

beforeEach(() => {
  useNoticeStore.setState({ notices: [] })
  useToolRunStore.setState({ runs: new Map() })
})
afterEach(() => vi.unstubAllGlobals())

it.each([
  [413, 'A reverse proxy refused the file as too large (status 413).'],
  [502, 'The server returned status 502.'],
  [null, 'The connection was closed before the file was sent.'],
])('shows why the content was not accepted: %s', async (status, cause) => {
  expect(await upload(status)).toEqual([expect.stringContaining(`Could not upload debian.iso: ${cause}`)])
})

it('shows no notice for content that was accepted', async () => {
  expect(await upload(204)).toEqual([])
})

it('leaves a lost connection to the run that ended it', async () => {
  setToolRun({
    id: 'run',
    title: 'Upload debian.iso',
    tool: 'upload_iso',
    args: { upload: 'one' },
    outcome: 'failed',
    auditId: 'run',
    message: 'The storage is full.',
    hasWarning: false,
    snapshot: null,
  })
  expect(await upload(null)).toEqual([])
})
