import { Field } from '../../../components/forms/Field.tsx'
import { ScopeFields } from '../../../components/forms/ScopeFields.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { RowButton } from '../../../components/RowButton.tsx'
import type { OidcGroupMapping } from '../../../contract/rest.gen.ts'
import { roleOptions } from '../users/roles.ts'
import './sso.css'

const MAPPING_ROLES = roleOptions.filter(({ value }) => value !== 'device')

interface Props {
  readonly mappings: readonly OidcGroupMapping[]
  readonly onChange: (mappings: readonly OidcGroupMapping[]) => void
}

export function GroupMappings({ mappings, onChange }: Props) {
  const without = (index: number) => mappings.filter((_, other) => other !== index)
  const replace = (index: number, mapping: OidcGroupMapping) =>
    onChange(mappings.map((existing, other) => (other === index ? mapping : existing)))
  const moveUp = (index: number, mapping: OidcGroupMapping) => {
    const reordered = without(index)
    reordered.splice(index - 1, 0, mapping)
    onChange(reordered)
  }
  return (
    <div className="stack">
      <p className="dim">
        The first mapping that matches one of a user’s groups applies. Other users cannot sign in.
      </p>
      {mappings.map((mapping, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: A mapping has no ID, and its fields are controlled.
        <fieldset key={index} className="sso-mapping stack">
          <legend>Mapping {index + 1}</legend>
          <div className="field-row">
            <Field
              label="Group"
              value={mapping.group}
              onChange={(event) => replace(index, { ...mapping, group: event.target.value })}
              required
              autoCapitalize="none"
              spellCheck={false}
            />
            <Select
              label="Role"
              value={mapping.role}
              options={MAPPING_ROLES}
              onChange={(role) => replace(index, { ...mapping, role })}
            />
          </div>
          {/* Stays visible for an admin with a scope, so that a role change never drops a scope unnoticed. */}
          {(mapping.role !== 'admin' || mapping.scope) && (
            <ScopeFields
              value={mapping.scope ?? null}
              onChange={(scope) => replace(index, { ...mapping, scope })}
            />
          )}
          <div className="inline">
            <RowButton
              label="Move up"
              subject={`mapping ${index + 1}`}
              disabled={index === 0}
              onClick={() => moveUp(index, mapping)}
            />
            <RowButton
              label="Remove"
              subject={`mapping ${index + 1}`}
              danger
              onClick={() => onChange(without(index))}
            />
          </div>
        </fieldset>
      ))}
      <div className="inline">
        <button
          type="button"
          className="btn"
          onClick={() => onChange([...mappings, { group: '', role: 'viewer', scope: null }])}
        >
          Add mapping
        </button>
      </div>
    </div>
  )
}
