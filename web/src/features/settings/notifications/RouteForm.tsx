import { type ComponentProps, useState } from 'react'
import type { NotificationRoute, NotificationsView } from '../../../contract/rest.gen.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { Select } from '../../../components/Select.tsx'
import { toTimeOfDay } from './timeOfDay.ts'

interface Props {
  readonly view: NotificationsView
  readonly before: NotificationRoute
  readonly busy: boolean
  readonly refusal: ComponentProps<typeof Form>['error']
  readonly onSave: (route: NotificationRoute) => void
  readonly onCancel: () => void
}

const listOf = (text: string) => text.split(/[\s,;]+/).filter(Boolean)

export function RouteForm({ view, before, busy, refusal, onSave, onCancel }: Props) {
  const [route, setRoute] = useState(before)
  const [clusters, setClusters] = useState(before.clusters.join(', '))
  const [tags, setTags] = useState(before.tags.join(', '))
  const set = (change: Partial<NotificationRoute>) => setRoute((now) => ({ ...now, ...change }))
  const ticks = [
    ['approvals', 'What waits for a person'],
    ['digest', 'The daily digest'],
    ['visitors', 'Visitors whom a camera recognizes'],
  ] as const
  const toggle = (id: number, on: boolean) =>
    set({ channels: on ? [...route.channels, id] : route.channels.filter((each) => each !== id) })
  return (
    <Form
      submitLabel="Save"
      busyLabel="Saving…"
      busy={busy}
      error={refusal ?? null}
      onSubmit={() => onSave({ ...route, clusters: listOf(clusters), tags: listOf(tags) })}
      onCancel={onCancel}
    >
      <Field
        label="Name"
        value={route.name}
        onChange={(event) => set({ name: event.target.value })}
        maxLength={60}
        required
      />
      <Select
        label="Problems"
        value={route.atLeast}
        options={[
          ['warning', 'warnings and what is critical'],
          ['critical', 'only what is critical'],
        ]}
        onChange={(atLeast) => set({ atLeast: atLeast === 'critical' ? 'critical' : 'warning' })}
      />
      {ticks.map(([id, words]) => (
        <label key={id} className="tick">
          <input
            type="checkbox"
            checked={route[id]}
            onChange={(event) => set({ [id]: event.target.checked })}
          />
          <span>{words}</span>
        </label>
      ))}
      <div className="entry-pair">
        <Field
          label="Only clusters"
          value={clusters}
          onChange={(event) => setClusters(event.target.value)}
          placeholder="all"
          hint="By their keys."
        />
        <Field
          label="Only guests with a tag"
          value={tags}
          onChange={(event) => setTags(event.target.value)}
          placeholder="any"
        />
      </div>
      <fieldset className="route-channels">
        <legend>To</legend>
        <p className="entry-hint">In the order in which you tick them; none means every channel.</p>
        {view.channels.map(({ id, name }) => (
          <label key={id} className="tick">
            <input
              type="checkbox"
              checked={route.channels.includes(id)}
              onChange={(event) => toggle(id, event.target.checked)}
            />
            <span>
              {name}
              {route.channels.length > 1 &&
                route.channels.includes(id) &&
                ` (${route.channels.indexOf(id) + 1})`}
            </span>
          </label>
        ))}
        <label className="tick">
          <input
            type="checkbox"
            checked={route.firstOnly}
            onChange={(event) => set({ firstOnly: event.target.checked })}
          />
          <span>Only the first, and the next ones while it fails.</span>
        </label>
      </fieldset>
      <div className="entry-pair">
        {(['quietFrom', 'quietTo'] as const).map((end) => (
          <Field
            key={end}
            label={end === 'quietFrom' ? 'Quiet from' : 'Quiet until'}
            type="time"
            value={route[end]?.slice(0, 5) ?? ''}
            onChange={(event) => set({ [end]: toTimeOfDay(event.target.value) })}
            required={route.quietFrom !== null || route.quietTo !== null}
          />
        ))}
      </div>
      <label className="tick">
        <input
          type="checkbox"
          checked={route.criticalPasses}
          onChange={(event) => set({ criticalPasses: event.target.checked })}
        />
        <span>What is critical is told in quiet hours too.</span>
      </label>
    </Form>
  )
}
