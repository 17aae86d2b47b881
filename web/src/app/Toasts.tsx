import { useEffect } from 'react'
import { Toaster, toast } from 'sonner'
import 'sonner/dist/styles.css'
import { type AlertToast, deriveAlertToasts, type ActiveAlerts } from '../features/incidents/alertToasts.ts'
import { useClusterStore } from '../features/clusters/store.ts'
import { useEventStore } from '../features/activity/events/store.ts'
import { navigate } from '../lib/navigation.ts'
import { showBrowserNotification } from '../lib/browserNotifications.ts'
import { StatusIcon } from '../components/StatusIcon.tsx'
import { statusAppearance } from '../components/statusAppearance.ts'
import { subscribeToolToasts } from '../features/actions/toolToasts.tsx'
import { subscribeVisitorToasts } from '../features/cameras/visitorToasts.tsx'
import './toasts.css'

const MOST = 4
const SHOWN = { error: 12_000, critical: 60_000 } as const

const nameOf = (key: string) => useClusterStore.getState().clusters[key]?.header.name ?? key

function show({ id, severity, text, subject: about, count, href }: AlertToast, away: () => void): void {
  const title = count > 1 ? `${text} (${count} of this kind)` : text
  toast(title, {
    id,
    description: about,
    duration: SHOWN[severity],
    className: `toast-${severity}`,
    icon: <StatusIcon {...statusAppearance(severity)} label={severity} />,
    onDismiss: away,
    onAutoClose: away,
    ...(href !== null && { action: { label: 'Show', onClick: () => navigate(href) } }),
  })
  showBrowserNotification(title, about, id, href)
}

/** Says what needs eyes as it happens; routine has the feed. */
export default function Toasts() {
  useEffect(() => {
    const troubles = new Map() as ActiveAlerts
    return useEventStore.subscribe(({ latestEvents: fresh }, before) => {
      if (fresh === before.latestEvents || fresh.length === 0) {
        return
      }
      const { shown, resolvedIds: over } = deriveAlertToasts(fresh, troubles, nameOf, Date.now())
      for (const id of over) {
        toast.dismiss(id)
      }
      for (const alert of shown) {
        show(alert, () => troubles.delete(alert.id))
      }
    })
  }, [])
  useEffect(subscribeToolToasts, [])
  useEffect(subscribeVisitorToasts, [])
  return (
    <Toaster
      // Left to itself it asks the page for its direction, which has all styles worked out there and then.
      dir="ltr"
      position="bottom-right"
      visibleToasts={MOST}
      closeButton
      containerAriaLabel="What just happened"
      mobileOffset={{ bottom: 64 }}
    />
  )
}
