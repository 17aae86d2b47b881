import { useState } from 'react'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import type { NotificationRoute, NotificationsView } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { replaceNamed } from '../../lib/replaceNamed.ts'
import { useClusterListStore } from '../clusters/clusterListStore.ts'
import { NOTIFICATION_EDITING, saveNotificationSettings } from './notificationEditing.ts'
import { toTimeOfDay } from './timeOfDay.ts'

interface Props {
  readonly view: NotificationsView
  /** Null adds a rule. */
  readonly existing: NotificationRoute | null
  readonly onClose: () => void
}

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

const MESSAGE_TYPES = [
  ['approvals', 'Approval requests'],
  ['digest', 'Daily digest'],
  ['visitors', 'Recognized visitors'],
] as const

const parseList = (text: string) => text.split(/[\s,;]+/).filter(Boolean)

export function RouteForm({ view, existing, onClose }: Props) {
  const [opened] = useState(view)
  const findRoute = ({ settings }: NotificationsView) =>
    settings.routes.find(({ name }) => name === existing?.name) ?? existing ?? NEW_ROUTE
  const form = useSettingsForm({
    ...NOTIFICATION_EDITING,
    stored: opened,
    toValues: (stored) => ({ ...findRoute(stored), tags: findRoute(stored).tags.join(', ') }),
    save: (values, loaded) =>
      saveNotificationSettings(loaded, {
        routes: replaceNamed(loaded.settings.routes, existing, { ...values, tags: parseList(values.tags) }),
      }),
    onSaved: onClose,
  })
  const { values: route, update: updateRoute } = form
  const clusters = useClusterListStore(({ list }) => list) ?? []
  const removedKeys = findRoute(form.loaded).clusters.filter((key) =>
    clusters.every((cluster) => cluster.key !== key),
  )
  const toggleChannel = (id: number, checked: boolean) =>
    updateRoute({
      channels: checked ? [...route.channels, id] : route.channels.filter((channelId) => channelId !== id),
    })
  const toggleCluster = (key: string, checked: boolean) =>
    updateRoute({
      clusters: checked ? [...route.clusters, key] : route.clusters.filter((other) => other !== key),
    })
  return (
    <Form
      submitLabel="Save"
      busyLabel="Saving…"
      busy={form.isSaving}
      error={form.error}
      onSubmit={() => form.submit()}
      onCancel={onClose}
    >
      <Field
        label="Name"
        value={route.name}
        onChange={(event) => updateRoute({ name: event.target.value })}
        maxLength={60}
        required
      />
      <Select
        label="Severity"
        value={route.atLeast}
        options={[
          ['warning', 'Warning and critical'],
          ['critical', 'Critical only'],
        ]}
        onChange={(atLeast) => updateRoute({ atLeast: atLeast === 'critical' ? 'critical' : 'warning' })}
      />
      {MESSAGE_TYPES.map(([id, label]) => (
        <Checkbox
          key={id}
          label={label}
          checked={route[id]}
          onChange={(checked) => updateRoute({ [id]: checked })}
        />
      ))}
      <fieldset className="route-channels">
        <legend>Clusters</legend>
        <p className="entry-hint">Select none for all clusters.</p>
        {[...clusters, ...removedKeys.map((key) => ({ key, name: `${key} (does not exist)` }))].map(
          ({ key, name }) => (
            <Checkbox
              key={key}
              label={name}
              checked={route.clusters.includes(key)}
              onChange={(checked) => toggleCluster(key, checked)}
            />
          ),
        )}
      </fieldset>
      <Field
        label="Guest tags"
        value={route.tags}
        onChange={(event) => updateRoute({ tags: event.target.value })}
        placeholder="Any tag"
        hint="Comma-separated"
      />
      <fieldset className="route-channels">
        <legend>Channels</legend>
        <p className="entry-hint">Channels are used in the order you select them. Select none to use all.</p>
        {view.channels.map(({ id, name }) => {
          const position = route.channels.indexOf(id) + 1
          return (
            <Checkbox
              key={id}
              label={position > 0 && route.channels.length > 1 ? `${name} (${position})` : name}
              checked={position > 0}
              onChange={(checked) => toggleChannel(id, checked)}
            />
          )
        })}
        <Checkbox
          label="Use only the first working channel"
          checked={route.firstOnly}
          onChange={(firstOnly) => updateRoute({ firstOnly })}
        />
      </fieldset>
      <div className="field-row">
        {(['quietFrom', 'quietTo'] as const).map((end) => (
          <Field
            key={end}
            label={end === 'quietFrom' ? 'Quiet from' : 'Quiet until'}
            type="time"
            value={route[end]?.slice(0, 5) ?? ''}
            onChange={(event) => updateRoute({ [end]: toTimeOfDay(event.target.value) })}
            required={route.quietFrom !== null || route.quietTo !== null}
          />
        ))}
      </div>
      <Checkbox
        label="Send critical alerts during quiet hours"
        checked={route.criticalPasses}
        onChange={(criticalPasses) => updateRoute({ criticalPasses })}
      />
    </Form>
  )
}
