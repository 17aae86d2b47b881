import { useEffect, useRef, useState } from 'react'
import { downloadFile, uploadFileContent, isUploadExpected, type FileLocation } from './api.ts'
import { randomId } from '../../lib/randomId.ts'
import { saveFile } from '../../lib/saveFile.ts'
import { sleep } from '../../lib/sleep.ts'
import { useToolRunStore } from '../actions/store.ts'
import type { Refusal } from '../../hooks/answers.ts'
import { getSessionEpoch } from '../../lib/sessionEpoch.ts'
import { useGateStore } from '../approvals/store.ts'
import { runTool } from '../actions/runTool.ts'
import { refusalOf } from '../../hooks/useAnswer.ts'

const PAUSE = 500
/** So long nobody has to have it before them until it is given up. */
const PATIENCE = 30_000
const never = new AbortController().signal

/** Somebody is asked about the call that names it. */
const isAsked = (id: string): boolean =>
  JSON.stringify([useToolRunStore.getState().dialog, useGateStore.getState().pendingApprovals]).includes(id)

/** Sends a file once its call was approved and runs, on whatever screen that was; how it ended the run tells. */
async function hand(id: string, file: File): Promise<void> {
  const asker = getSessionEpoch()
  let seen = Date.now()
  while (getSessionEpoch() === asker && Date.now() - seen < PATIENCE) {
    await sleep(PAUSE, never)
    if (isAsked(id)) {
      seen = Date.now()
    }
    if (!(await isUploadExpected(id).catch(() => false))) {
      continue
    }
    await uploadFileContent(id, file).catch(() => {})
    return
  }
}

/** Asks to write a file of this browser into a folder. */
export async function uploadFile(folder: FileLocation, file: File): Promise<void> {
  const id = randomId()
  void hand(id, file)
  await runTool({
    title: `Upload ${file.name} to ${folder.path} on ${folder.node}`,
    tool: 'upload_file',
    args: { ...folder, path: `${folder.path}/${file.name}`, upload: id, size: file.size },
  })
}

export interface FileDownload {
  /** What is on its way; null when nothing is. */
  readonly name: string | null
  readonly progress: number
  readonly error: Refusal | null
  readonly download: (spot: FileLocation) => Promise<void>
  readonly cancel: () => void
}

const IDLE = { name: null, share: 0, refusal: null }

/** Saves files of a node through the browser, one at a time; leaving the page ends it. */
export function useFileDownload(): FileDownload {
  const [state, setState] = useState<Pick<FileDownload, 'name' | 'share' | 'refusal'>>(IDLE)
  const stop = useRef<AbortController | null>(null)
  useEffect(() => () => stop.current?.abort(), [])
  return {
    ...state,
    download: async (spot) => {
      stop.current?.abort()
      const own = new AbortController()
      stop.current = own
      const name = spot.path.slice(spot.path.lastIndexOf('/') + 1)
      setState({ name, progress: 0, error: null })
      const told = (share: number) => setState((old) => (share - old.progress < 0.01 ? old : { ...old, progress: share }))
      try {
        saveFile(name, await downloadFile(spot, told, own.signal))
        if (!own.signal.aborted) {
          setState(IDLE)
        }
      } catch (problem) {
        if (!own.signal.aborted) {
          setState({ ...IDLE, error: refusalOf(problem) })
        }
      }
    },
    cancel: () => {
      stop.current?.abort()
      setState(IDLE)
    },
  }
}
