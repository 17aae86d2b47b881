import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { AccessScope } from '../../contract/rest.gen.ts'
import { useDebouncedValue } from '../../hooks/useDebouncedValue.ts'
import { previewScope } from '../../lib/auth/scopePreview.ts'
import { formatCount } from '../../lib/format.ts'
import { ErrorMessage } from '../status/ErrorMessage.tsx'
import { Checkbox } from './Checkbox.tsx'
import { Field } from './Field.tsx'
import './scope-fields.css'

const MAX_SUGGESTIONS = 12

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
          value
            ? 'Select names, or type them with commas. A guest must match every field that you fill in.'
            : undefined
        }
        checked={value !== null}
        onChange={(checked) => onChange(checked ? EMPTY_SCOPE : null)}
      />
      {value && <ScopeLists scope={value} onChange={onChange} />}
    </>
  )
}

function ScopeLists({
  scope,
  onChange,
}: {
  readonly scope: AccessScope
  readonly onChange: Props['onChange']
}) {
  const previewed = useDebouncedValue(scope)
  const preview = useQuery({
    queryKey: ['scopePreview', '', previewed],
    queryFn: () => previewScope(previewed),
    placeholderData: keepPreviousData,
    gcTime: 0,
  })
  return (
    <>
      {LISTS.map(({ name, label }) => (
        <ListField
          key={name}
          label={label}
          entries={scope[name]}
          existing={preview.data?.names[name] ?? []}
          onChange={(entries) => onChange({ ...scope, [name]: entries })}
        />
      ))}
      <div className="scope-preview" aria-live="polite">
        {preview.data && <b>Matches {formatCount(preview.data.guests, 'guest')}</b>}
        {preview.data?.warnings.map((warning) => (
          <p key={warning} className="text-warn">
            {warning}
          </p>
        ))}
      </div>
      <ErrorMessage error={preview.error} />
    </>
  )
}

interface ListFieldProps {
  readonly label: string
  readonly entries: readonly string[]
  readonly existing: readonly string[]
  readonly onChange: (entries: readonly string[]) => void
}

function ListField({ label, entries, existing, onChange }: ListFieldProps) {
  // The typed text is kept while it stands for the same entries, or a trailing comma would disappear.
  const [text, setText] = useState('')
  const formatted = entries.join(', ')
  const isTyped = parseList(text).join(', ') === formatted
  // A name that is still being typed filters the suggestions, and the selected suggestion replaces it.
  const lastWord = isTyped ? (text.split(/[\s,;]/).at(-1) ?? '') : ''
  const search = existing.includes(lastWord) ? '' : lastWord
  const matches = existing.filter((name) => name.toLowerCase().includes(search.toLowerCase()))
  const toggle = (name: string) => {
    const others = entries.filter((entry) => entry !== name && entry !== search)
    setText('')
    onChange(entries.includes(name) ? others : [...others, name])
  }
  return (
    <div className="entry">
      <Field
        label={label}
        value={isTyped ? text : formatted}
        onChange={(event) => {
          setText(event.target.value)
          onChange(parseList(event.target.value))
        }}
        placeholder="Any"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
      />
      {matches.length > 0 && (
        <div className="scope-names">
          {matches.slice(0, MAX_SUGGESTIONS).map((name) => (
            <button
              key={name}
              type="button"
              className={entries.includes(name) ? 'tag tag-strong' : 'tag'}
              aria-pressed={entries.includes(name)}
              onClick={() => toggle(name)}
            >
              {name}
            </button>
          ))}
          {matches.length > MAX_SUGGESTIONS && (
            <span className="entry-hint">Type to search {matches.length - MAX_SUGGESTIONS} more.</span>
          )}
        </div>
      )}
    </div>
  )
}
