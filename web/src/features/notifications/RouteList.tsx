import { useState } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { ConfirmDialog, TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { RowButton } from '../../components/RowButton.tsx'
import type { NotificationRoute, NotificationsView } from '../../contract/rest.gen.ts'
import { useSettingsChange } from '../../hooks/useSettingsForm.ts'
import { useDraft } from '../auth/useDraft.ts'
import { NOTIFICATION_EDITING, saveNotificationSettings } from './notificationEditing.ts'
import { RouteForm } from './RouteForm.tsx'

function describeRoute(route: NotificationRoute, { channels }: NotificationsView): string {
  const names = route.channels.flatMap((id) => channels.find((channel) => channel.id === id)?.name ?? [])
  const messageTypes = [
    route.atLeast === 'critical' ? 'Critical problems' : 'Problems',
    ...(route.approvals ? ['approvals'] : []),
    ...(route.digest ? ['daily digest'] : []),
    ...(route.visitors ? ['visitors'] : []),
  ]
  const separator = route.firstOnly ? ', failover to ' : ', '
  return [
    messageTypes.join(', '),
    ...(route.clusters.length > 0 ? [`in ${route.clusters.join(', ')}`] : []),
    ...(route.tags.length > 0 ? [`tagged ${route.tags.join(', ')}`] : []),
    `to ${names.length > 0 ? names.join(separator) : 'all channels'}`,
    ...(route.quietFrom ? [`quiet hours ${route.quietFrom.slice(0, 5)}–${route.quietTo?.slice(0, 5)}`] : []),
  ].join(' · ')
}

export function RouteList({ view }: { readonly view: NotificationsView }) {
  const [edited, setEdited] = useDraft<NotificationRoute | 'new' | null>('route', null)
  const [nameToRemove, setNameToRemove] = useState<string | null>(null)
  const { routes } = view.settings
  const addButton = (
    <button type="button" className="btn btn-small" onClick={() => setEdited('new')}>
      Add rule
    </button>
  )
  return (
    <Panel title="Routing rules" actions={addButton}>
      <ul className="rows" aria-label="Routing rules">
        {routes.map((route) => (
          <li key={route.name}>
            <div className="row-main">
              <b>{route.name}</b>
              <span className="row-description">{describeRoute(route, view)}</span>
            </div>
            <div className="row-buttons">
              <RowButton label="Edit" subject={route.name} onClick={() => setEdited(route)} />
              <RowButton
                label="Remove"
                subject={route.name}
                danger
                onClick={() => setNameToRemove(route.name)}
              />
            </div>
          </li>
        ))}
      </ul>
      {routes.length === 0 && <p className="text-warn">No routing rules. No notifications are sent.</p>}
      {routes.length > 0 && <p className="dim">To set quiet hours, edit a rule.</p>}
      {nameToRemove !== null && (
        <RemoveRouteDialog view={view} name={nameToRemove} onClose={() => setNameToRemove(null)} />
      )}
      {edited && (
        <TitledDialog
          title={edited === 'new' ? 'Add routing rule' : 'Edit routing rule'}
          onClose={() => setEdited(null)}
        >
          <RouteForm
            view={view}
            existing={edited === 'new' ? null : edited}
            onClose={() => setEdited(null)}
          />
        </TitledDialog>
      )}
    </Panel>
  )
}

interface RemoveProps {
  readonly view: NotificationsView
  readonly name: string
  readonly onClose: () => void
}

function RemoveRouteDialog({ view, name, onClose }: RemoveProps) {
  const [opened] = useState(view)
  const removal = useSettingsChange({
    ...NOTIFICATION_EDITING,
    stored: opened,
    save: (loaded) =>
      saveNotificationSettings(loaded, {
        routes: loaded.settings.routes.filter((route) => route.name !== name),
      }),
    onSaved: onClose,
    isRemoval: true,
  })
  return (
    <ConfirmDialog
      title={`Remove ${name}?`}
      confirmLabel="Remove rule"
      busy={removal.isSaving}
      error={removal.error}
      onConfirm={() => removal.submit()}
      onClose={onClose}
    >
      <p>
        {view.settings.routes.length === 1
          ? 'Without a rule, no notifications are sent.'
          : 'Notifications that match no other rule are no longer sent.'}
      </p>
    </ConfirmDialog>
  )
}
