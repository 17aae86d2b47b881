import { CircleAlert } from 'lucide-react'
import { createElement } from 'react'
import { describeError } from '../../../lib/api/errors.ts'
import { api } from '../../../lib/api/request.ts'
import { sleep } from '../../../lib/async/sleep.ts'
import { getSessionEpoch } from '../../../lib/auth/sessionEpoch.ts'
import { showNotice } from '../../../lib/noticeStore.ts'
import { useGateStore } from '../../safety/store.ts'
import { isRunFinished, useToolRunStore } from '../store.ts'

const POLL_INTERVAL_MS = 500
/** An upload is abandoned after this long without an open confirmation or a pending approval. */
const UPLOAD_TIMEOUT_MS = 30_000
/** Long enough for the tray to learn that a run has ended. */
const RUN_END_DELAY_MS = 2_000
const neverAborted = new AbortController().signal

const isAwaitingDecision = (uploadId: string): boolean =>
  JSON.stringify([useToolRunStore.getState().dialog, useGateStore.getState().pendingApprovals]).includes(
    uploadId,
  )

/** The browser reads the file from disk while it sends it. Closing the page would end the upload, so it asks first. */
async function sendContent(id: string, file: File): Promise<void> {
  const confirmLeaving = (event: BeforeUnloadEvent) => event.preventDefault()
  window.addEventListener('beforeunload', confirmLeaving)
  try {
    await api.put('/api/files/uploads/{id}', { path: { id }, body: file, signal: neverAborted })
  } finally {
    window.removeEventListener('beforeunload', confirmLeaving)
  }
}

function describeUploadError(error: unknown): string {
  const { status, message } = describeError(error)
  if (status === 413) {
    return 'A reverse proxy refused the file as too large (status 413). Raise its limit, such as client_max_body_size in nginx.'
  }
  return status === 0
    ? 'The connection was closed before the file was sent. Check the network, and the size limit of a reverse proxy.'
    : `${message.replace(/\.$/, '')}.`
}

/** The run knows only that no content arrived, and only after a minute. */
async function reportUploadError(id: string, file: File, error: unknown): Promise<void> {
  const epoch = getSessionEpoch()
  if (describeError(error).status === 0) {
    // A run that fails or is cancelled closes the connection, and has its own reason.
    await sleep(RUN_END_DELAY_MS, neverAborted)
    const runs = [...useToolRunStore.getState().runs.values()]
    if (getSessionEpoch() !== epoch || runs.some((run) => run.args.upload === id && isRunFinished(run))) {
      return
    }
  }
  showNotice({
    id: `upload-${id}`,
    title: `Could not upload ${file.name}`,
    description: describeUploadError(error),
    icon: createElement(CircleAlert, { size: 16, className: 'text-bad', role: 'img', 'aria-label': 'error' }),
  })
}

/** Sends the content once the call runs, which may follow an approval on another device. */
export async function sendWhenApproved(id: string, file: File): Promise<void> {
  const epoch = getSessionEpoch()
  let lastPendingAt = Date.now()
  while (getSessionEpoch() === epoch && Date.now() - lastPendingAt < UPLOAD_TIMEOUT_MS) {
    await sleep(POLL_INTERVAL_MS, neverAborted)
    if (isAwaitingDecision(id)) {
      lastPendingAt = Date.now()
    }
    if (await api.get('/api/files/uploads/{id}', { path: { id } }).catch(() => false)) {
      await sendContent(id, file).catch((error) => reportUploadError(id, file, error))
      return
    }
  }
}
