import type { ReactNode } from 'react'
import { createStore } from './createStore.ts'

/** A message in the task tray that is not about one of the user's own actions. */
export interface TrayNotice {
  readonly id: string
  readonly title: string
  readonly description?: string
  readonly icon: ReactNode
  readonly image?: ReactNode
  readonly action?: { readonly label: string; readonly onClick: () => void }
  /** Without a duration, the notice stays until it is dismissed. */
  readonly durationMs?: number
  readonly onClose?: () => void
}

/** Oldest first. */
export const useNoticeStore = createStore<{ readonly notices: readonly TrayNotice[] }>('notices', () => ({
  notices: [],
}))

const MAX_NOTICES = 20

/** Replaces the notice with the same id. */
export function showNotice(notice: TrayNotice): void {
  useNoticeStore.setState(({ notices }) => ({
    notices: [...notices.filter(({ id }) => id !== notice.id), notice].slice(-MAX_NOTICES),
  }))
  if (notice.durationMs !== undefined) {
    setTimeout(() => {
      if (useNoticeStore.getState().notices.includes(notice)) {
        dismissNotice(notice.id)
      }
    }, notice.durationMs)
  }
}

export function dismissNotice(id: string): void {
  const { notices } = useNoticeStore.getState()
  const notice = notices.find((candidate) => candidate.id === id)
  if (notice) {
    useNoticeStore.setState({ notices: notices.filter((other) => other !== notice) })
    notice.onClose?.()
  }
}
