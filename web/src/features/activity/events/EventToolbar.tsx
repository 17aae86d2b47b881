import { useId, useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { Toolbar } from '../../../components/layout/Toolbar.tsx'
import { type QueryParams, useQueryParams } from '../../../hooks/useQueryParams.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { findTargetByName, suggestTargets } from '../../clusters/targetSearch.ts'
import type { SeverityFilter } from '../../events/store.ts'
import type { EventFilters } from './feedUrlFilters.ts'

interface Props {
  readonly cluster: string
  readonly severity: SeverityFilter
  readonly filters: EventFilters
}

const SEVERITY_OPTIONS = [
  ['', 'All severities'],
  ['warning', 'Warning and above'],
  ['error', 'Error and above'],
  ['critical', 'Critical only'],
] as const

const TYPE_OPTIONS = [
  ['', 'All types'],
  ['run', 'Actions'],
  ['guest', 'Guests'],
  ['node', 'Nodes'],
  ['storage', 'Storage'],
  ['task', 'Proxmox tasks'],
  ['alert', 'Problems'],
  ['incident', 'Investigations and fixes'],
  ['approval', 'Approvals'],
  ['session', 'Sign-ins'],
] as const

/** Formats a timestamp for a `datetime-local` input. */
function toLocalInput(iso: string | undefined): string {
  if (!iso) {
    return ''
  }
  const date = new Date(iso)
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
}

/** Edits the event filters in the URL. */
export function EventToolbar({ cluster, severity, filters }: Props) {
  const [, updateParams] = useQueryParams()
  const canWiden = useClusterStore(({ clusters }) => cluster !== '' && Object.keys(clusters).length > 1)
  const listId = useId()
  const [targetText, setTargetText] = useState(filters.target ?? '')
  const [suggestions, setSuggestions] = useState<readonly string[]>([])
  // Links can carry `everywhere` without a value, which an update would drop.
  const update = (changes: QueryParams) =>
    updateParams({ everywhere: cluster !== '' && filters.allClusters ? 'yes' : '', ...changes })
  const searchTarget = (text: string) => {
    const clusters = Object.values(useClusterStore.getState().clusters).filter(
      ({ key }) => filters.allClusters || key === cluster,
    )
    setTargetText(text)
    setSuggestions([
      ...new Set(clusters.flatMap((state) => suggestTargets(state, text)).map(({ name }) => name)),
    ])
    const target = clusters.map((state) => findTargetByName(state, text)).find(Boolean)
    if (target !== filters.target) {
      update({ target })
    }
  }
  const timeField = (name: 'from' | 'to', label: string) => (
    <Field
      label={label}
      type="datetime-local"
      value={toLocalInput(filters[name])}
      onChange={({ target: { value } }) => update({ [name]: value && new Date(value).toISOString() })}
    />
  )
  return (
    <Toolbar label="Event filters">
      <Select
        label="Severity"
        hideLabel
        value={severity ?? ''}
        options={SEVERITY_OPTIONS}
        onChange={(value) => update({ severity: value })}
      />
      <Select
        label="Type"
        hideLabel
        value={filters.kind ?? ''}
        options={TYPE_OPTIONS}
        onChange={(kind) => update({ kind })}
      />
      <Field
        label="Target"
        value={targetText}
        list={listId}
        placeholder="Guest, node or storage"
        error={targetText !== '' && !filters.target ? 'No exact match' : null}
        autoCapitalize="none"
        autoComplete="off"
        spellCheck={false}
        onChange={(event) => searchTarget(event.target.value)}
      />
      <datalist id={listId}>
        {suggestions.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      {timeField('from', 'From')}
      {timeField('to', 'Until')}
      {canWiden && (
        <Checkbox
          label="All clusters"
          checked={filters.allClusters === true}
          onChange={(checked) => update({ everywhere: checked ? 'yes' : '' })}
        />
      )}
    </Toolbar>
  )
}
