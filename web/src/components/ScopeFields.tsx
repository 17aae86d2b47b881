import { useState } from 'react'
import type { AccessScope } from '../contract/rest.gen.ts'
import { Checkbox } from './Checkbox.tsx'
import { Field } from './Field.tsx'

const LISTS = [
  { name: 'clusters', label: 'Cluster IDs' },
  { name: 'nodes', label: 'Nodes' },
  { name: 'pools', label: 'Pools' },
  { name: 'tags', label: 'Tags' },
] as const

const EMPTY_SCOPE: AccessScope = { clusters: [], nodes: [], pools: [], tags: [] }

const parseList = (text: string): readonly string[] => [...new Set(text.split(/[\s,;]+/).filter(Boolean))]

/** "Pools: media, lab · Tags: dev" */
export function describeScope(scope: AccessScope | null | undefined): string {
  if (!scope) {
    return 'Everything'
  }
  const parts = LISTS.filter(({ name }) => scope[name].length > 0).map(
    ({ name, label }) => `${label}: ${scope[name].join(', ')}`,
  )
  return parts.join(' · ') || 'Nothing'
}

interface Props {
  /** Null for unrestricted access. */
  readonly value: AccessScope | null
  readonly onChange: (scope: AccessScope | null) => void
}

export function ScopeFields({ value, onChange }: Props) {
  return (
    <>
      <Checkbox
        label="Limit access to a scope"
        hint={
          value ? 'Separate entries with commas. A guest must match every field that you fill in.' : undefined
        }
        checked={value !== null}
        onChange={(checked) => onChange(checked ? EMPTY_SCOPE : null)}
      />
      {value &&
        LISTS.map(({ name, label }) => (
          <ListField
            key={name}
            label={label}
            entries={value[name]}
            onChange={(entries) => onChange({ ...value, [name]: entries })}
          />
        ))}
    </>
  )
}

interface ListFieldProps {
  readonly label: string
  readonly entries: readonly string[]
  readonly onChange: (entries: readonly string[]) => void
}

function ListField({ label, entries, onChange }: ListFieldProps) {
  // The typed text is kept while it stands for the same entries, or a trailing comma would disappear.
  const [text, setText] = useState('')
  const formatted = entries.join(', ')
  return (
    <Field
      label={label}
      value={parseList(text).join(', ') === formatted ? text : formatted}
      onChange={(event) => {
        setText(event.target.value)
        onChange(parseList(event.target.value))
      }}
      placeholder="Any"
      autoComplete="off"
      autoCapitalize="none"
      spellCheck={false}
    />
  )
}
