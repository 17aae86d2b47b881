import { api } from '../../lib/request.ts'
import { getSessionEpoch } from '../../lib/sessionEpoch.ts'
import { sleep } from '../../lib/sleep.ts'
import { useGateStore } from '../safety/store.ts'
import { useToolRunStore } from './store.ts'

const POLL_INTERVAL_MS = 500
/** An upload is abandoned after this long without an open confirmation or a pending approval. */
const UPLOAD_TIMEOUT_MS = 30_000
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

/** Sends the content once the call runs, which may follow an approval on another device. The run reports errors. */
export async function sendWhenApproved(id: string, file: File): Promise<void> {
  const epoch = getSessionEpoch()
  let lastPendingAt = Date.now()
  while (getSessionEpoch() === epoch && Date.now() - lastPendingAt < UPLOAD_TIMEOUT_MS) {
    await sleep(POLL_INTERVAL_MS, neverAborted)
    if (isAwaitingDecision(id)) {
      lastPendingAt = Date.now()
    }
    if (await api.get('/api/files/uploads/{id}', { path: { id } }).catch(() => false)) {
      await sendContent(id, file).catch(() => {})
      return
    }
  }
}
