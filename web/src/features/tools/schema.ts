import { capitalize } from '../../lib/format.ts'
import { formatToolName } from '../actions/formatTool.ts'

/** The subset of JSON Schema that the server's tools use. */
export interface JsonSchema {
  readonly type?: string
  readonly description?: string
  readonly properties?: Readonly<Record<string, JsonSchema>>
  readonly required?: readonly string[]
  readonly enum?: readonly string[]
  readonly anyOf?: readonly JsonSchema[]
  readonly items?: JsonSchema
  readonly default?: unknown
  readonly minimum?: number
  readonly maximum?: number
  readonly minLength?: number
  readonly maxLength?: number
}

/** Field values by argument name, nested for objects. */
export type FormValues = Readonly<Record<string, unknown>>

export const asSchema = (value: unknown): JsonSchema => (value ?? {}) as JsonSchema

const isInteger = (text: string) => /^-?\d+$/.test(text)

/** A guest can be an ID or a name. Digits are an ID. */
const acceptsInteger = (schema: JsonSchema) => schema.anyOf?.some(({ type }) => type === 'integer') ?? false

/** The arguments of another tool, or a list of objects, for which the schema describes no fixed fields. */
export const isJsonField = ({ type, properties, items }: JsonSchema): boolean =>
  (type === 'object' && !properties) || (type === 'array' && items?.type === 'object')

/** Reads lines such as `server=192.168.1.5`. Returns null if a line has another form, or a name repeats. */
function parseAssignments(text: string): Record<string, unknown> | null {
  const lines = text.split('\n').filter((line) => line.trim() !== '')
  const pairs = lines.flatMap((line) => {
    const [, name, value = ''] = /^\s*([\w-]+)\s*=(.*)$/.exec(line) ?? []
    const text = value.trim()
    return name ? [[name, /^(true|false)$/.test(text) ? text === 'true' : text] as const] : []
  })
  const values = Object.fromEntries(pairs)
  return lines.length > 0 && Object.keys(values).length === lines.length ? values : null
}

/** Other text is sent unchanged, so that the server reports the error. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return parseAssignments(text) ?? (text.trim() || undefined)
  }
}

function parseValue(schema: JsonSchema, input: unknown): unknown {
  return isJsonField(schema) ? parseJson(String(input ?? '')) : parseFormValue(schema, input)
}

function parseFormValue(schema: JsonSchema, input: unknown): unknown {
  if (schema.type === 'object') {
    const value = toToolArguments(schema, (input ?? {}) as FormValues)
    return Object.keys(value).length > 0 ? value : undefined
  }
  if (typeof input === 'boolean') {
    return input
  }
  const text = String(input ?? '').trim()
  if (text === '') {
    return undefined
  }
  if (schema.type === 'array') {
    return text
      .split(/[\n,]/)
      .map((item) => parseValue(schema.items ?? {}, item))
      .filter((item) => item !== undefined)
  }
  const isNumeric = schema.type === 'integer' || schema.type === 'number' || acceptsInteger(schema)
  // Other text is sent unchanged, so that the server reports the error.
  if (isNumeric && isInteger(text)) {
    return Number(text)
  }
  if (schema.type === 'number' && Number.isFinite(Number(text))) {
    return Number(text)
  }
  // The content of a file keeps its indentation and its final line break.
  return String(input).includes('\n') ? input : text
}

/** Converts field values to arguments. Empty fields are omitted. */
export function toToolArguments(schema: JsonSchema, fields: FormValues): Record<string, unknown> {
  const values = Object.entries(schema.properties ?? {}).map(
    ([name, property]) => [name, parseValue(property, fields[name])] as const,
  )
  return Object.fromEntries(values.filter(([, value]) => value !== undefined))
}

/** Converts arguments to field values. */
export function toFormValues(schema: JsonSchema, args: Readonly<Record<string, unknown>>): FormValues {
  const fields = Object.entries(schema.properties ?? {}).map(([name, property]) => {
    const value = args[name]
    if (isJsonField(property)) {
      return [name, value && JSON.stringify(value, null, 2)] as const
    }
    if (property.type === 'object') {
      return [name, toFormValues(property, (value ?? {}) as Record<string, unknown>)] as const
    }
    if (typeof value === 'boolean' || value === undefined || value === null) {
      return [name, value] as const
    }
    return [name, Array.isArray(value) ? value.join(', ') : String(value)] as const
  })
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined && value !== null))
}

/** Returns the arguments with the user's edits. An untouched field keeps its exact value, which a form cannot always hold. */
export function applyFormEdits(schema: JsonSchema, args: FormValues, fields: FormValues): FormValues {
  const initial = toFormValues(schema, args)
  const edits = Object.entries(schema.properties ?? {})
    .filter(([name]) => JSON.stringify(fields[name]) !== JSON.stringify(initial[name]))
    .map(([name, property]) => [name, parseValue(property, fields[name])] as const)
  const edited = { ...args, ...Object.fromEntries(edits) }
  return Object.fromEntries(Object.entries(edited).filter(([, value]) => value !== undefined))
}

const units: Readonly<Record<string, string>> = { s: 'seconds', mib: 'MiB', gib: 'GiB' }

const abbreviations = /\b(cifs|cpu|dns|ha|id|ip|iso|mac|nfs|os|scsi|ssh|tpm|url|vlan|vm|vmid)\b/g

/** The arguments whose names are not the words that the dialogs use. */
const LABELS: Readonly<Record<string, string>> = {
  agent: 'QEMU guest agent',
  all_except: 'All guests except',
  args: 'Arguments',
  balloon_mib: 'Minimum memory (MiB)',
  kvm: 'KVM hardware virtualization',
  onboot: 'Start at boot',
  params: 'Parameters',
  rate_mbps: 'Rate limit (MB/s)',
  sha256: 'SHA-256 checksum',
  unset: 'Settings to reset',
  with_memory: 'Include RAM',
}

/** An argument's name in words: `timeout_s` is "Timeout (seconds)". */
export const formatFieldLabel = (name: string): string => {
  const words = name
    .replaceAll(/([a-z])([A-Z])/g, '$1_$2')
    .toLowerCase()
    .split('_')
  const last = words.at(-1) ?? ''
  const unit = words.length > 1 ? units[last] : undefined
  const label = unit ? [...words.slice(0, -1), `(${unit})`].join(' ') : words.join(' ')
  return LABELS[name] ?? capitalize(label.replace(abbreviations, (word) => word.toUpperCase()))
}

/** A description for users: the names of tools in it become their titles. */
export const formatDescription = (text: string): string =>
  capitalize(
    text.replace(
      /\b(get|list|find|query|create|read|analyze|fetch|close)(_[a-z]+)+\b|\bshutdown_[a-z]+/g,
      (name) => `“${formatToolName(name)}”`,
    ),
  )
