import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Field } from '../../../components/forms/Field.tsx'
import { formatCount } from '../../../lib/format.ts'
import { useClusterStore } from '../../clusters/store.ts'
import './jobs.css'

const MAX_SHOWN = 200

interface Props {
  readonly cluster: string
  readonly label: string
  readonly value: readonly number[]
  readonly onChange: (vmids: readonly number[]) => void
}

/** A searchable list of checkboxes. It also lists selected IDs whose guest was deleted, so they can be removed. */
export function GuestPicker({ cluster, label, value, onChange }: Props) {
  const guests = useClusterStore(({ clusters }) => clusters[cluster]?.guests)
  const [search, setSearch] = useState('')
  const selected = new Set(value)
  const matches = [...new Set([...(guests?.keys() ?? []), ...value])]
    .filter((vmid) => selected.has(vmid) || !guests?.get(vmid)?.missing)
    .sort((a, b) => a - b)
    .map((vmid) => ({ vmid, text: `${guests?.get(vmid)?.name ?? 'Deleted guest'} (${vmid})` }))
    .filter(({ text }) => text.toLowerCase().includes(search.trim().toLowerCase()))
  return (
    <fieldset className="job-guests stack">
      <legend>
        {label} ({value.length})
      </legend>
      <Field label="Search guests" value={search} onChange={(event) => setSearch(event.target.value)} />
      <div className="job-guest-list">
        {matches.slice(0, MAX_SHOWN).map(({ vmid, text }) => (
          <Checkbox
            key={vmid}
            label={text}
            checked={selected.has(vmid)}
            onChange={(checked) => onChange(checked ? [...value, vmid] : value.filter((id) => id !== vmid))}
          />
        ))}
        {matches.length === 0 && <p className="dim">No results</p>}
        {matches.length > MAX_SHOWN && (
          <p className="dim">Search to find {formatCount(matches.length - MAX_SHOWN, 'more guest')}.</p>
        )}
      </div>
    </fieldset>
  )
}
