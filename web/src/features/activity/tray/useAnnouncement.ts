import { useEffect, useState } from 'react'
import { useNoticeStore } from '../../../lib/noticeStore.ts'
import { isRunFinished, useToolRunStore } from '../../actions/store.ts'
import { formatHeadline, formatStatus } from './runText.ts'

const CLEAR_AFTER_MS = 5_000

/** The text for screen readers: each result and each new notice once, and no progress. */
export function useAnnouncement(): string {
  const [text, setText] = useState('')
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const announce = (texts: readonly string[]) => {
      if (texts.length > 0) {
        setText(texts.join(' '))
        clearTimeout(timer)
        timer = setTimeout(() => setText(''), CLEAR_AFTER_MS)
      }
    }
    const unsubscribeRuns = useToolRunStore.subscribe(({ runs }, previous) =>
      announce(
        [...runs.values()]
          .filter((run) => {
            const before = previous.runs.get(run.id)
            return isRunFinished(run) && (before ? before.outcome !== run.outcome : !run.isRestored)
          })
          .map((run) => `${formatHeadline(run)}. ${formatStatus(run)}`),
      ),
    )
    const unsubscribeNotices = useNoticeStore.subscribe(({ notices }, previous) =>
      announce(notices.filter((notice) => !previous.notices.includes(notice)).map(({ title }) => title)),
    )
    return () => {
      clearTimeout(timer)
      unsubscribeRuns()
      unsubscribeNotices()
    }
  }, [])
  return text
}
