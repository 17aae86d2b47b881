import { useSessionStore } from '../../auth/store.ts'
import { type ToolRun, useToolRunStore } from '../store.ts'

/** Each run has its own key, so that two tabs do not overwrite each other's runs. */
const KEY_PREFIX = 'jarvis-run-'
const MAX_AGE_MS = 24 * 3_600_000

interface SavedRun {
  readonly user: string | null
  readonly savedAt: number
  readonly run: ToolRun
}

/** Other arguments and the undo call can hold free text, such as a file's content or a guest's notes. */
function withoutFreeText({ undo, retry: _, ...run }: ToolRun): ToolRun {
  const { cluster, guest, node, undo_of } = run.args
  const hasUndo = undo !== undefined || run.hasUndo === true
  return { ...run, hasUndo, args: { cluster, guest, node, undo_of } }
}

function saveChanges(runs: ReadonlyMap<string, ToolRun>, previous: ReadonlyMap<string, ToolRun>): void {
  const { user } = useSessionStore.getState()
  try {
    for (const id of previous.keys()) {
      if (!runs.has(id)) {
        localStorage.removeItem(KEY_PREFIX + id)
      }
    }
    for (const [id, run] of runs) {
      const before = previous.get(id)
      // Progress is read again after a reload.
      if (before !== run && !(before?.outcome === 'running' && run.outcome === 'running')) {
        const saved: SavedRun = { user, savedAt: Date.now(), run: withoutFreeText(run) }
        localStorage.setItem(KEY_PREFIX + id, JSON.stringify(saved))
      }
    }
  } catch {
    // Without storage, the server still lists the runs in progress.
  }
}

function readRuns(): readonly ToolRun[] {
  const { user } = useSessionStore.getState()
  const keys = Array.from({ length: localStorage.length }, (_, index) => localStorage.key(index) ?? '')
  const entries = keys
    .filter((key) => key.startsWith(KEY_PREFIX))
    .flatMap((key) => {
      const saved: SavedRun = JSON.parse(localStorage.getItem(key) ?? '{}')
      if (saved.user === user && Date.now() - saved.savedAt < MAX_AGE_MS) {
        return [saved]
      }
      localStorage.removeItem(key)
      return []
    })
  return entries.sort((left, right) => left.savedAt - right.savedAt).map(({ run }) => run)
}

const tryReadRuns = () => {
  try {
    return readRuns()
  } catch {
    return []
  }
}

let isSaving = false

/** Adds the user's runs from before a reload to the store and returns them. From then on, saves every change. */
export function restoreSavedRuns(): readonly ToolRun[] {
  const current = useToolRunStore.getState().runs
  const restored = tryReadRuns()
    .filter(({ id }) => !current.has(id))
    .map((run) => ({ ...run, isRestored: true }))
  useToolRunStore.setState({ runs: new Map([...restored.map((run) => [run.id, run] as const), ...current]) })
  if (!isSaving) {
    isSaving = true
    useToolRunStore.subscribe(({ runs }, previous) => saveChanges(runs, previous.runs))
  }
  return restored
}
