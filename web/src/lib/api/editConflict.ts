import { replaceEqualDeep } from '@tanstack/react-query'
import { capitalize } from '../format.ts'

/** The names that a form shows, by field name or path. A field without an entry is named by its words. */
export type FieldLabels = Readonly<Record<string, string>>

/** A save that the server refused because of a change made elsewhere. `ErrorMessage` shows it. */
export class EditConflict {
  readonly message: string
  /** The names of the fields that both sides have changed. */
  readonly fields: readonly string[]
  /** The names and values of the form's fields that were changed elsewhere. */
  readonly savedValues: readonly (readonly [string, string])[]
  /** Null if the item no longer exists. */
  readonly override: { readonly label: string; readonly run: () => void } | null

  constructor({ message, fields, savedValues, override }: EditConflict) {
    this.message = message
    this.fields = fields
    this.savedValues = savedValues
    this.override = override
  }
}

export const isEqual = (first: unknown, second: unknown): boolean => replaceEqualDeep(first, second) === first

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Applies the edits from `original` to `edited` to a newer value. Lists are replaced as a whole. */
export function rebase<T>(original: T, edited: T, newer: T): T {
  if (isEqual(original, edited)) {
    return newer
  }
  if (!isRecord(original) || !isRecord(edited) || !isRecord(newer)) {
    return edited
  }
  const fields = Object.keys({ ...newer, ...edited }).map(
    (key) => [key, rebase(original[key], edited[key], newer[key])] as const,
  )
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined)) as T
}

const toWords = (name: string) =>
  capitalize(name.replace(/([a-z])([A-Z])/g, (_, end, start) => `${end} ${start.toLowerCase()}`))

/** Formats `routes[Night].channels` as "Routing rules → Night → Channels". */
export function formatFieldPath(path: string, labels: FieldLabels): string {
  const parts = [...path.matchAll(/\[(.*?)\](?=[.[]|$)|[^.[]+/g)].map(
    ([name, item]) => item ?? labels[name] ?? toWords(name),
  )
  return labels[path] ?? parts.filter(Boolean).join(' → ')
}

/** Completes "Not saved, because …". */
export function describeChangedFields([first, ...others]: readonly string[]): string {
  if (first === undefined) {
    return 'these settings were changed elsewhere'
  }
  return others.length === 0
    ? `“${first}” was changed elsewhere`
    : `“${first}” and ${others.length} more were changed elsewhere`
}

function formatValue(value: unknown): string {
  if (typeof value === 'boolean') {
    return value ? 'On' : 'Off'
  }
  if (Array.isArray(value)) {
    return value.some((item) => typeof item === 'object') ? 'Changed' : value.join(', ') || 'None'
  }
  return String(value ?? '') || 'Not set'
}

/** Returns the path and the new value of each field that differs. */
export function listChanges(before: unknown, after: unknown, path = ''): (readonly [string, string])[] {
  if (isEqual(before, after)) {
    return []
  }
  if (!isRecord(after)) {
    return [[path, formatValue(after)]]
  }
  const earlier = isRecord(before) ? before : {}
  return Object.keys({ ...earlier, ...after }).flatMap((key) =>
    listChanges(earlier[key], after[key], path ? `${path}.${key}` : key),
  )
}
