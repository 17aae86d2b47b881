import { useEffect } from 'react'
import { Toaster, toast } from 'sonner'
import 'sonner/dist/styles.css'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { subscribeToolToasts } from '../../features/actions/toolToasts.tsx'
import { subscribeVisitorToasts } from '../../features/cameras/visitorToasts.tsx'
import { useClusterStore } from '../../features/clusters/store.ts'
import { useEventStore } from '../../features/events/store.ts'
import {
  createToastState,
  deriveProblemToasts,
  type ProblemToast,
} from '../../features/problems/problemToasts.ts'
import { showBrowserNotification } from '../../lib/browserNotifications.ts'
import { navigate } from '../../lib/navigation.ts'
import './toasts.css'

const MAX_VISIBLE_TOASTS = 4
const DURATIONS_MS = { error: 12_000, critical: 60_000 } as const

const getClusterName = (key: string) => useClusterStore.getState().clusters[key]?.header.name ?? key

function showProblem({ id, severity, text, subject, count, href }: ProblemToast, onClose: () => void): void {
  const title = count > 1 ? `${text} (${count} similar)` : text
  toast(title, {
    id,
    description: subject,
    duration: DURATIONS_MS[severity],
    className: `toast-${severity}`,
    icon: <StatusIcon {...statusAppearance(severity)} label={severity} />,
    onDismiss: onClose,
    onAutoClose: onClose,
    ...(href !== null && { action: { label: 'View', onClick: () => navigate(href) } }),
  })
  showBrowserNotification(title, subject, id, href)
}

/** Shows toasts for errors, finished actions and visitors. Routine events appear only under Activity. */
export default function Toasts() {
  useEffect(() => {
    const state = createToastState()
    return useEventStore.subscribe(({ latestEvents }, previous) => {
      if (latestEvents === previous.latestEvents || latestEvents.length === 0) {
        return
      }
      const { shown, resolvedIds } = deriveProblemToasts(latestEvents, state, getClusterName, Date.now())
      for (const id of resolvedIds) {
        toast.dismiss(id)
      }
      for (const problem of shown) {
        showProblem(problem, () => state.visible.delete(problem.id))
      }
    })
  }, [])
  useEffect(subscribeToolToasts, [])
  useEffect(subscribeVisitorToasts, [])
  return (
    <Toaster
      // Without a direction, Sonner reads it from the computed style, which forces a style recalculation.
      dir="ltr"
      position="bottom-right"
      visibleToasts={MAX_VISIBLE_TOASTS}
      closeButton
      containerAriaLabel="Notifications"
      mobileOffset={{ bottom: 64 }}
    />
  )
}
