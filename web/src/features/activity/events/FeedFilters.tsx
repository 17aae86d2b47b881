import { useState } from 'react'
import { useClusterStore } from '../../clusters/store.ts'
import type { EventFilters } from './store.ts'
import { suggestTargets, type NamedTarget, findTargetByName } from '../../clusters/targetSearch.ts'
import { Field } from '../../../components/Field.tsx'
import { Select } from '../../../components/Select.tsx'

interface Props {
  readonly cluster: string
  readonly more: EventFilters
  readonly onChange: (more: EventFilters) => void
}

const kinds = [
  ['', 'Everything'],
  ['guest', 'Guests'],
  ['node', 'Nodes'],
  ['storage', 'Storages'],
  ['task', 'Tasks of Proxmox'],
  ['alert', 'Alerts'],
  ['incident', 'Incidents'],
  ['approval', 'Approvals'],
  ['session', 'Sign-ins'],
] as const

/** As an input for a date and time has it: on the clock of whoever looks. */
function local(iso: string | undefined): string {
  if (!iso) {
    return ''
  }
  const at = new Date(iso)
  return new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
}

/** By kind, by what it is about, by time, and of one cluster or all. */
export function FeedFilters({ cluster, more, onChange }: Props) {
  const several = useClusterStore(({ clusters: all }) => Object.keys(all).length > 1)
  // Opened or closed afterwards it stays as people want it.
  const [begun] = useState(Object.keys(more).length > 0)
  const [about, setAbout] = useState(more.target ?? '')
  const [offered, setOffered] = useState<readonly NamedTarget[]>([])
  const set = (part: keyof EventFilters, value: string | true | undefined) => {
    const { [part]: _, ...rest } = more
    onChange(value ? { ...rest, [part]: value } : rest)
  }
  const name = (text: string) => {
    const known = useClusterStore.getState().clusters[cluster]
    setAbout(text)
    setOffered(known ? suggestTargets(known, text) : [])
    const target = known && findTargetByName(known, text)
    if (target !== more.target) {
      set('target', target)
    }
  }
  const time = (part: 'from' | 'to') => ({
    type: 'datetime-local',
    value: local(more[part]),
    onChange: (event: { readonly target: { readonly value: string } }) =>
      set(part, event.target.value && new Date(event.target.value).toISOString()),
  })
  return (
    <details className="feed-narrow" open={begun}>
      <summary>By kind, target and time</summary>
      <div className="entry-pair">
        {several && (
          <Select
            label="Of"
            value={more.allClusters ? 'all' : ''}
            options={[
              ['', 'this cluster'],
              ['all', 'all clusters'],
            ]}
            onChange={(value) => set('everywhere', value === 'all' || undefined)}
          />
        )}
        <Select label="Kind" value={more.kind ?? ''} options={kinds} onChange={(kind) => set('kind', kind)} />
        <Field
          label="About"
          value={about}
          list="feed-targets"
          placeholder="a guest, node or storage"
          error={about !== '' && !more.target ? 'Nothing here is called so.' : null}
          autoCapitalize="none"
          autoComplete="off"
          spellCheck={false}
          onChange={(event) => name(event.target.value)}
        />
        <datalist id="feed-targets">
          {offered.map((each) => (
            <option key={each.target} value={each.name} />
          ))}
        </datalist>
        <Field label="From" {...time('from')} />
        <Field label="Until" {...time('to')} />
      </div>
    </details>
  )
}
