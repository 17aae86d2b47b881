import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import { showBrowserNotification } from '../../lib/browser/browserNotifications.ts'
import { dismissNotice, showNotice } from '../../lib/noticeStore.ts'
import { navigate } from '../../lib/routing/navigation.ts'
import { useClusterStore } from '../clusters/store.ts'
import { useEventStore } from '../events/store.ts'
import { createToastState, deriveProblemToasts, type ProblemToast } from './problemToasts.ts'

const DURATIONS_MS = { error: 12_000, critical: 60_000 } as const

const getClusterName = (key: string) => useClusterStore.getState().clusters[key]?.header.name ?? key

function showProblem({ id, severity, text, subject, count, href }: ProblemToast, onClose: () => void): void {
  const title = count > 1 ? `${text} (${count} similar)` : text
  showNotice({
    id,
    title,
    description: subject,
    durationMs: DURATIONS_MS[severity],
    icon: <StatusIcon {...statusAppearance(severity)} label={severity} />,
    onClose,
    ...(href !== null && { action: { label: 'View', onClick: () => navigate(href) } }),
  })
  showBrowserNotification(title, subject, id, href)
}

/** Shows a notice for each new problem, and removes it when the problem ends. Returns the unsubscribe function. */
export function subscribeProblemNotices(): () => void {
  const state = createToastState()
  return useEventStore.subscribe(({ latestEvents }, previous) => {
    if (latestEvents === previous.latestEvents || latestEvents.length === 0) {
      return
    }
    const { shown, resolvedIds } = deriveProblemToasts(latestEvents, state, getClusterName, Date.now())
    for (const id of resolvedIds) {
      dismissNotice(id)
    }
    for (const problem of shown) {
      showProblem(problem, () => state.visible.delete(problem.id))
    }
  })
}
