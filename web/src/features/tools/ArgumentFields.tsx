import { useState } from 'react'
import { Details } from '../../components/layout/Details.tsx'
import { getToolGuestType } from '../actions/toolGuestType.ts'
import { type GuestFilter, useArgumentChoices } from './argumentChoices.ts'
import { SchemaFields } from './SchemaFields.tsx'
import type { FormValues, JsonSchema } from './schema.ts'
import './tools.css'

/** Optional arguments that most users set. */
const COMMON_ARGUMENTS = [
  'cluster',
  'guest',
  'cores',
  'memory_mib',
  'keep',
  'reason',
  'compose',
  'community_script',
  'rollback',
  'prune',
  'params',
]

interface Props {
  readonly tool: string
  readonly schema: JsonSchema
  readonly values: FormValues
  readonly onChange: (values: FormValues) => void
  /** The cluster, if the form has no field for it. */
  readonly cluster?: string
  /** The guests to offer. By default, those of the tool's type. */
  readonly fitsGuest?: GuestFilter
  /** The arguments that get no field. They keep their values. */
  readonly hidden?: readonly string[]
}

const hasValue = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).some(hasValue) : value !== undefined

function pickArguments(schema: JsonSchema, isIncluded: (name: string) => boolean): JsonSchema {
  const properties = Object.entries(schema.properties ?? {}).filter(([name]) => isIncluded(name))
  return { ...schema, properties: Object.fromEntries(properties) }
}

/** The form for any action: lists of guests and nodes, the main fields, and the rest under "More options". */
export function ArgumentFields({ tool, schema, values, onChange, cluster, fitsGuest, hidden = [] }: Props) {
  const [initialValues] = useState(values)
  const fitsType: GuestFilter = ({ type }) => (getToolGuestType(tool) ?? type) === type
  const choices = useArgumentChoices(tool, cluster ?? values.cluster, fitsGuest ?? fitsType)
  const isOnlyCluster = (name: string) => name === 'cluster' && (choices.cluster?.length ?? 0) < 2
  const shown = pickArguments(schema, (name) => !hidden.includes(name) && !isOnlyCluster(name))
  const isMain = (name: string) =>
    schema.required?.includes(name) || COMMON_ARGUMENTS.includes(name) || hasValue(initialValues[name])
  const optional = pickArguments(shown, (name) => !isMain(name))
  return (
    <>
      <SchemaFields
        schema={pickArguments(shown, isMain)}
        values={values}
        choices={choices}
        onChange={onChange}
      />
      {Object.keys(optional.properties ?? {}).length > 0 && (
        <Details title="More options">
          <SchemaFields schema={optional} values={values} choices={choices} onChange={onChange} />
        </Details>
      )}
    </>
  )
}
