import { useState } from 'react'
import { Select } from '../../../components/forms/Select.tsx'
import { formatGuest } from '../../actions/resourceActions.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { SchemaFields } from '../../tools/SchemaFields.tsx'
import type { FormValues, JsonSchema } from '../../tools/schema.ts'
import { fitsGuest } from './scheduleActions.ts'

/** Optional arguments that most users set. */
const COMMON_ARGUMENTS = [
  'guest',
  'keep',
  'compose',
  'community_script',
  'scheduled_rollback',
  'scheduled_comparison',
  'delete_snapshot',
  'prune',
]

interface Props {
  readonly cluster: string
  readonly tool: string
  readonly schema: JsonSchema
  readonly values: FormValues
  readonly onChange: (values: FormValues) => void
}

function pickArguments(schema: JsonSchema, isIncluded: (name: string) => boolean): JsonSchema {
  const properties = Object.entries(schema.properties ?? {}).filter(([name]) => isIncluded(name))
  return { ...schema, properties: Object.fromEntries(properties) }
}

/** The arguments of a scheduled action: a guest list, the main fields, and the rest under "More options". */
export function ArgumentFields({ cluster, tool, schema, values, onChange }: Props) {
  const guests = useClusterStore(({ clusters }) => clusters[cluster]?.guests)
  const isRequired = (name: string) => schema.required?.includes(name) ?? false
  const isMain = (name: string) => isRequired(name) || COMMON_ARGUMENTS.includes(name)
  const optional = pickArguments(schema, (name) => !isMain(name))
  const optionalNames = Object.keys(optional.properties ?? {})
  const [isOpen, setIsOpen] = useState(optionalNames.some((name) => values[name] !== undefined))
  const guestOptions = [...(guests?.values() ?? [])]
    .filter((guest) => !guest.missing && fitsGuest(tool, guest))
    .map((guest) => ({ value: String(guest.vmid), label: formatGuest(guest) }))
    .sort((a, b) => a.label.localeCompare(b.label))
  return (
    <>
      {schema.properties?.guest && (
        <Select
          label="Guest"
          required={isRequired('guest')}
          value={String(values.guest ?? '')}
          options={[{ value: '', label: isRequired('guest') ? 'Select a guest' : 'None' }, ...guestOptions]}
          onChange={(guest) => onChange({ ...values, guest })}
        />
      )}
      <SchemaFields
        schema={pickArguments(schema, (name) => isMain(name) && name !== 'guest')}
        values={values}
        onChange={onChange}
      />
      {optionalNames.length > 0 && (
        <details open={isOpen} onToggle={(event) => setIsOpen(event.currentTarget.open)}>
          <summary>More options</summary>
          <div className="stack">
            <SchemaFields schema={optional} values={values} onChange={onChange} />
          </div>
        </details>
      )}
    </>
  )
}
