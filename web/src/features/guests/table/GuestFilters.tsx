import { ListFilter } from 'lucide-react'
import { useId, useMemo, useState } from 'react'
import { SearchInput } from '../../../components/forms/SearchInput.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import type { QueryParams } from '../../../hooks/useQueryParams.ts'
import { capitalize } from '../../../lib/format.ts'
import { BACKUP_STATES } from '../../backups/backupStates.ts'
import { getFilterOptions, NO_FILTER, readFilter } from './filterGuests.ts'
import type { GuestRow } from './guestRows.ts'

type Option = readonly [value: string, label: string]

interface Props {
  readonly rows: readonly GuestRow[]
  readonly params: QueryParams
  readonly showNode: boolean
  readonly onChange: (changes: QueryParams) => void
}

const TYPES: readonly Option[] = [
  ['vm', 'VMs'],
  ['container', 'Containers'],
]

const GROUPS: readonly Option[] = [
  ['node', 'By node'],
  ['pool', 'By pool'],
]

const BACKUPS = Object.entries(BACKUP_STATES).map(([state, { label }]): Option => [state, label])

const toOption = (value: string): Option => [value, value]

export function GuestFilters({ rows, params, showNode, onChange }: Props) {
  const selectsId = useId()
  const [expanded, setExpanded] = useState(false)
  const options = useMemo(() => getFilterOptions(rows), [rows])
  const activeCount = Object.values(readFilter(params)).filter(Boolean).length

  const renderSelect = (name: string, label: string, emptyLabel: string, choices: readonly Option[]) => {
    const value = params[name] ?? ''
    // A value from the URL stays visible even if no guest has it.
    const unlisted = value !== '' && !choices.some(([choice]) => choice === value) ? [toOption(value)] : []
    const all = [...choices, ...unlisted]
    return (
      all.length > 0 && (
        <Select
          label={label}
          hideLabel
          value={value}
          options={[['', emptyLabel], ...all]}
          onChange={(next) => onChange({ [name]: next })}
        />
      )
    )
  }

  const statuses = options.status.map((status): Option => [status, capitalize(status)])
  return (
    <>
      <SearchInput
        label="Search guests"
        placeholder="Name, ID, tag or IP"
        value={params.q ?? ''}
        onChange={(q) => onChange({ q })}
      />
      <button
        type="button"
        className="btn guest-filters-toggle"
        aria-expanded={expanded}
        aria-controls={selectsId}
        onClick={() => setExpanded(!expanded)}
      >
        <ListFilter size={14} /> {activeCount > 0 ? `Filters (${activeCount})` : 'Filters'}
      </button>
      <div id={selectsId} className="guest-filters" data-expanded={expanded}>
        {renderSelect('status', 'Status', 'Any status', statuses)}
        {renderSelect('type', 'Type', 'Any type', TYPES)}
        {renderSelect('node', 'Node', 'Any node', showNode ? options.node.map(toOption) : [])}
        {renderSelect('pool', 'Pool', 'Any pool', options.pool.map(toOption))}
        {renderSelect('tag', 'Tag', 'Any tag', options.tag.map(toOption))}
        {renderSelect('backup', 'Backup status', 'Any backup', BACKUPS)}
        {renderSelect('group', 'Group by', 'Ungrouped', GROUPS)}
        {activeCount > 0 && (
          <button type="button" className="btn btn-bare" onClick={() => onChange(NO_FILTER)}>
            Clear filters
          </button>
        )}
      </div>
    </>
  )
}
