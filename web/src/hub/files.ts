import { useEffect, useRef, useState } from 'react'
import { contentOf, give, isWanted, type Spot } from '../api/files.ts'
import { randomKey } from '../lib/key.ts'
import { saveFile } from '../lib/save.ts'
import { wait } from '../lib/wait.ts'
import { useActs } from '../stores/acts.ts'
import type { Refusal } from '../stores/answers.ts'
import { epoch } from '../stores/epoch.ts'
import { useGate } from '../stores/gate.ts'
import { act } from './act.ts'
import { refusalOf } from './useAnswer.ts'

const PAUSE = 500
/** So long nobody has to have it before them until it is given up. */
const PATIENCE = 30_000
const never = new AbortController().signal

/** Somebody is asked about the call that names it. */
const isAsked = (id: string): boolean =>
  JSON.stringify([useActs.getState().question, useGate.getState().waiting]).includes(id)

/** Sends a file once its call was approved and runs, on whatever screen that was; how it ended the run tells. */
async function hand(id: string, file: File): Promise<void> {
  const asker = epoch()
  let seen = Date.now()
  while (epoch() === asker && Date.now() - seen < PATIENCE) {
    await wait(PAUSE, never)
    if (isAsked(id)) {
      seen = Date.now()
    }
    if (!(await isWanted(id).catch(() => false))) {
      continue
    }
    await give(id, file).catch(() => {})
    return
  }
}

/** Asks to write a file of this browser into a folder. */
export async function upload(folder: Spot, file: File): Promise<void> {
  const id = randomKey()
  void hand(id, file)
  await act({
    title: `Upload ${file.name} to ${folder.path} on ${folder.node}`,
    tool: 'upload_file',
    args: { ...folder, path: `${folder.path}/${file.name}`, upload: id, size: file.size },
  })
}

export interface Saving {
  /** What is on its way; null when nothing is. */
  readonly name: string | null
  readonly share: number
  readonly refusal: Refusal | null
  readonly save: (spot: Spot) => Promise<void>
  readonly cancel: () => void
}

const IDLE = { name: null, share: 0, refusal: null }

/** Saves files of a node through the browser, one at a time; leaving the page ends it. */
export function useSaving(): Saving {
  const [state, setState] = useState<Pick<Saving, 'name' | 'share' | 'refusal'>>(IDLE)
  const stop = useRef<AbortController | null>(null)
  useEffect(() => () => stop.current?.abort(), [])
  return {
    ...state,
    save: async (spot) => {
      stop.current?.abort()
      const own = new AbortController()
      stop.current = own
      const name = spot.path.slice(spot.path.lastIndexOf('/') + 1)
      setState({ name, share: 0, refusal: null })
      const told = (share: number) => setState((old) => (share - old.share < 0.01 ? old : { ...old, share }))
      try {
        saveFile(name, await contentOf(spot, told, own.signal))
        if (!own.signal.aborted) {
          setState(IDLE)
        }
      } catch (problem) {
        if (!own.signal.aborted) {
          setState({ ...IDLE, refusal: refusalOf(problem) })
        }
      }
    },
    cancel: () => {
      stop.current?.abort()
      setState(IDLE)
    },
  }
}
