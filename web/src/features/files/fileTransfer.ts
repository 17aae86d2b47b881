import { useEffect, useRef, useState } from 'react'
import { randomId } from '../../lib/randomId.ts'
import { saveFile } from '../../lib/saveFile.ts'
import { getSessionEpoch } from '../../lib/sessionEpoch.ts'
import { sleep } from '../../lib/sleep.ts'
import { runTool } from '../actions/runTool.ts'
import { useToolRunStore } from '../actions/store.ts'
import { useGateStore } from '../safety/store.ts'
import { downloadFile, type FileLocation, isUploadExpected, uploadFileContent } from './api.ts'

const POLL_INTERVAL_MS = 500
/** An upload is abandoned after this long without an open confirmation or a pending approval. */
const UPLOAD_TIMEOUT_MS = 30_000
const neverAborted = new AbortController().signal

export const getChildLocation = (directory: FileLocation, name: string): FileLocation => ({
  ...directory,
  path: `${directory.path.replace(/\/$/, '')}/${name}`,
})

const isAwaitingDecision = (uploadId: string): boolean =>
  JSON.stringify([useToolRunStore.getState().dialog, useGateStore.getState().pendingApprovals]).includes(
    uploadId,
  )

/** Sends the content once the call runs, which may follow an approval on another device. The run reports errors. */
async function sendWhenApproved(uploadId: string, file: File): Promise<void> {
  const epoch = getSessionEpoch()
  let lastPendingAt = Date.now()
  while (getSessionEpoch() === epoch && Date.now() - lastPendingAt < UPLOAD_TIMEOUT_MS) {
    await sleep(POLL_INTERVAL_MS, neverAborted)
    if (isAwaitingDecision(uploadId)) {
      lastPendingAt = Date.now()
    }
    if (await isUploadExpected(uploadId).catch(() => false)) {
      await uploadFileContent(uploadId, file).catch(() => {})
      return
    }
  }
}

export async function uploadFile(directory: FileLocation, file: File): Promise<void> {
  const uploadId = randomId()
  void sendWhenApproved(uploadId, file)
  await runTool({
    title: `Upload ${file.name} to ${directory.path} on ${directory.node}`,
    tool: 'upload_file',
    args: { ...getChildLocation(directory, file.name), upload: uploadId, size: file.size },
  })
}

export const deletePath = (file: FileLocation): Promise<void> =>
  runTool({ title: `Delete ${file.path} on ${file.node}`, tool: 'delete_file', args: { ...file } })

interface DownloadState {
  /** Null while no download runs. */
  readonly name: string | null
  readonly progress: number
  readonly error: unknown
}

export interface FileDownload extends DownloadState {
  readonly start: (file: FileLocation) => Promise<void>
  readonly cancel: () => void
}

const IDLE: DownloadState = { name: null, progress: 0, error: null }
const MIN_PROGRESS_STEP = 0.01

/** Downloads one file at a time. Leaving the page cancels the download. */
export function useFileDownload(): FileDownload {
  const [state, setState] = useState(IDLE)
  const current = useRef<AbortController | null>(null)
  useEffect(() => () => current.current?.abort(), [])
  const [actions] = useState(() => ({
    start: async (file: FileLocation) => {
      current.current?.abort()
      const controller = new AbortController()
      current.current = controller
      const name = file.path.slice(file.path.lastIndexOf('/') + 1)
      setState({ ...IDLE, name })
      const onProgress = (progress: number) =>
        setState((previous) =>
          progress - previous.progress < MIN_PROGRESS_STEP ? previous : { ...previous, progress },
        )
      try {
        saveFile(name, await downloadFile(file, onProgress, controller.signal))
        if (!controller.signal.aborted) {
          setState(IDLE)
        }
      } catch (error) {
        if (!controller.signal.aborted) {
          setState({ ...IDLE, error })
        }
      }
    },
    cancel: () => {
      current.current?.abort()
      setState(IDLE)
    },
  }))
  return { ...state, ...actions }
}
