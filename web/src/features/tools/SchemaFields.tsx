import { useState } from 'react'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { TextArea } from '../../components/forms/TextArea.tsx'
import type { ArgumentChoices, Choice } from './argumentChoices.ts'
import {
  type FormValues,
  formatDescription,
  formatFieldLabel,
  isJsonField,
  type JsonSchema,
} from './schema.ts'

const PARAMETERS_HINT = 'One per line, such as server=192.168.1.5, or a JSON object.'

interface Props {
  readonly schema: JsonSchema
  readonly values: FormValues
  readonly choices?: ArgumentChoices
  readonly onChange: (values: FormValues) => void
}

/** One field for each argument in a tool's schema. */
export const SchemaFields = ({ schema, values, choices, onChange }: Props) =>
  Object.entries(schema.properties ?? {}).map(([name, property]) => (
    <SchemaField
      key={name}
      name={name}
      schema={property}
      required={schema.required?.includes(name) ?? false}
      value={values[name]}
      choices={choices?.[name]}
      onChange={(value) => onChange({ ...values, [name]: value })}
    />
  ))

interface FieldProps {
  readonly name: string
  readonly schema: JsonSchema
  readonly required: boolean
  readonly value: unknown
  readonly choices?: readonly Choice[] | undefined
  readonly onChange: (value: unknown) => void
}

function SchemaField({ name, schema, required, value, choices, onChange }: FieldProps) {
  const title = formatFieldLabel(name)
  const label = required ? title : `${title} (optional)`
  if (choices?.length) {
    return <ChoiceField name={name} choices={choices} required={required} value={value} onChange={onChange} />
  }
  if (schema.type === 'object' && !isJsonField(schema)) {
    return (
      <fieldset className="schema-group">
        <legend>{title}</legend>
        <SchemaFields schema={schema} values={(value ?? {}) as FormValues} onChange={onChange} />
      </fieldset>
    )
  }
  if (schema.type === 'boolean') {
    const description = schema.description && formatDescription(schema.description)
    const hint = description === title ? undefined : description
    return (
      <Checkbox label={title} hint={hint} checked={(value ?? schema.default) === true} onChange={onChange} />
    )
  }
  if (schema.enum) {
    const options = schema.enum.map((option) => ({ value: option, label: option.replaceAll('_', ' ') }))
    return (
      <Select
        label={label}
        required={required}
        options={[{ value: '', label: required ? 'Select a value' : 'Default' }, ...options]}
        value={String(value ?? '')}
        onChange={onChange}
      />
    )
  }
  return (
    <TextField
      name={name}
      label={label}
      schema={schema}
      required={required}
      value={value}
      onChange={onChange}
    />
  )
}

/** A value that is not in the list stays available, such as a guest that an earlier step of a job creates. */
function ChoiceField({ name, choices = [], required, value, onChange }: Omit<FieldProps, 'schema'>) {
  const text = String(value ?? '')
  const matches = choices.filter((choice) => choice.value === text || choice.alias === text)
  const chosen = matches.length === 1 ? matches[0] : undefined
  const isDuration = name === 'minutes'
  const ownLabel = isDuration ? `${text} minutes` : text
  const unlisted = text === '' || chosen ? [] : [{ value: text, label: ownLabel }]
  return (
    <Select
      label={isDuration ? 'Duration' : formatFieldLabel(name)}
      required={required}
      options={[{ value: '', label: required ? 'Select…' : 'None' }, ...unlisted, ...choices]}
      value={chosen?.value ?? text}
      onChange={onChange}
    />
  )
}

function TextField({
  name,
  label,
  schema,
  required,
  value,
  onChange,
}: FieldProps & { readonly label: string }) {
  // A single-line field would drop the line breaks.
  const [isMultiline] = useState(schema.type === 'string' && String(value).includes('\n'))
  if (isMultiline || isJsonField(schema)) {
    return (
      <TextArea
        label={label}
        className="mono"
        rows={8}
        value={String(value ?? '')}
        onChange={(event) => onChange(event.target.value)}
        hint={name === 'params' ? PARAMETERS_HINT : getHint(schema)}
        required={required}
        autoCapitalize="none"
        spellCheck={false}
      />
    )
  }
  return (
    <Field
      label={label}
      type={name === 'password' ? 'password' : 'text'}
      value={String(value ?? '')}
      onChange={(event) => onChange(event.target.value)}
      // The description of a password instructs models.
      hint={name === 'password' ? undefined : getHint(schema)}
      required={required}
      autoComplete={name === 'password' ? 'new-password' : 'off'}
      autoCapitalize="none"
      spellCheck={false}
      inputMode={schema.type === 'integer' ? 'numeric' : undefined}
    />
  )
}

function getFormatHint(schema: JsonSchema): string | false {
  if (!isJsonField(schema)) {
    return schema.type === 'array' && 'Comma-separated.'
  }
  const names = Object.keys(schema.items?.properties ?? {}).map((name) => `"${name}": …`)
  return schema.type === 'array' ? `JSON: [{${names.join(', ')}}, …]` : 'A JSON object.'
}

function getHint(schema: JsonSchema): string {
  const { description, minimum, maximum, default: defaultValue } = schema
  return [
    description && `${formatDescription(description).replace(/\.$/, '')}.`,
    Number.isSafeInteger(minimum) && Number.isSafeInteger(maximum) && `Range: ${minimum} to ${maximum}.`,
    getFormatHint(schema),
    defaultValue !== undefined && defaultValue !== null && `Default: ${String(defaultValue)}.`,
  ]
    .filter(Boolean)
    .join(' ')
}
