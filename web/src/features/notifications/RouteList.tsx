import { useState } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import { ConfirmDialog, TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { RowButton } from '../../components/RowButton.tsx'
import type { NotificationRoute, NotificationsView } from '../../contract/rest.gen.ts'
import { useDraft } from '../auth/useDraft.ts'
import { RouteForm } from './RouteForm.tsx'
import { useSaveSettings } from './useSaveSettings.ts'

const NEW_ROUTE: NotificationRoute = {
  name: '',
  atLeast: 'warning',
  approvals: true,
  digest: true,
  visitors: true,
  clusters: [],
  tags: [],
  channels: [],
  firstOnly: false,
  quietFrom: null,
  quietTo: null,
  criticalPasses: true,
}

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
  const [editedIndex, setEditedIndex] = useDraft<number | null>('route', null)
  const [nameToRemove, setNameToRemove] = useState<string | null>(null)
  const save = useSaveSettings()
  const { routes } = view.settings
  const edit = (index: number | null) => {
    save.reset()
    setEditedIndex(index)
  }
  const confirmRemoval = (name: string | null) => {
    save.reset()
    setNameToRemove(name)
  }
  const closeDialogs = () => {
    setEditedIndex(null)
    setNameToRemove(null)
  }
  const saveRoutes = (changed: readonly NotificationRoute[]) =>
    save.mutate({ ...view.settings, routes: changed }, { onSuccess: closeDialogs })
  const addButton = (
    <button type="button" className="btn btn-small" onClick={() => edit(routes.length)}>
      Add rule
    </button>
  )
  return (
    <Panel title="Routing rules" actions={addButton}>
      <ul className="rows" aria-label="Routing rules">
        {routes.map((route, index) => (
          <li key={route.name}>
            <div className="row-main">
              <b>{route.name}</b>
              <span className="row-description">{describeRoute(route, view)}</span>
            </div>
            <div className="row-buttons">
              <RowButton
                label="Edit"
                subject={route.name}
                disabled={save.isPending}
                onClick={() => edit(index)}
              />
              <RowButton
                label="Remove"
                subject={route.name}
                danger
                disabled={save.isPending}
                onClick={() => confirmRemoval(route.name)}
              />
            </div>
          </li>
        ))}
      </ul>
      {routes.length === 0 && <p className="text-warn">No routing rules. No notifications are sent.</p>}
      {routes.length > 0 && <p className="dim">To set quiet hours, edit a rule.</p>}
      {nameToRemove !== null && (
        <ConfirmDialog
          title={`Remove ${nameToRemove}?`}
          confirmLabel="Remove rule"
          busy={save.isPending}
          error={save.error}
          onConfirm={() => saveRoutes(routes.filter((route) => route.name !== nameToRemove))}
          onClose={() => confirmRemoval(null)}
        >
          <p>
            {routes.length === 1
              ? 'Without a rule, no notifications are sent.'
              : 'Notifications that match no other rule are no longer sent.'}
          </p>
        </ConfirmDialog>
      )}
      {editedIndex !== null && (
        <TitledDialog
          title={routes[editedIndex] ? 'Edit routing rule' : 'Add routing rule'}
          onClose={() => edit(null)}
        >
          <RouteForm
            view={view}
            initialRoute={routes[editedIndex] ?? NEW_ROUTE}
            busy={save.isPending}
            error={save.error}
            onSave={(route) =>
              saveRoutes([...routes.slice(0, editedIndex), route, ...routes.slice(editedIndex + 1)])
            }
            onCancel={() => edit(null)}
          />
        </TitledDialog>
      )}
    </Panel>
  )
}
