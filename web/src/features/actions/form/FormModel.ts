import { useState } from 'react'

export type FormValues = Readonly<Record<string, string | boolean>>

const MIB_PER_GIB = 1_024

export const formatMibAsGib = (mib: number): string => String(Number((mib / MIB_PER_GIB).toFixed(3)))

/**
 * A dialog's values during one render. Fields are named after the tool's arguments, so that the server's errors
 * find their field. Reading a field as an argument validates it; an empty field reads as `undefined`.
 */
export class FormModel {
  readonly errors = new Map<string, string>()
  /** What the user must still do before the action can be planned. */
  readonly prompts: string[] = []
  readonly set: (name: string, value: string | boolean) => void
  private readonly initial: FormValues
  private readonly edits: FormValues
  private readonly values: Record<string, string | boolean>

  constructor(initial: FormValues, edits: FormValues, set: FormModel['set']) {
    this.initial = initial
    this.edits = edits
    this.values = { ...initial, ...edits }
    this.set = set
  }

  get isValid(): boolean {
    return this.errors.size === 0 && this.prompts.length === 0
  }

  raw(name: string): string {
    return String(this.values[name] ?? '')
  }

  flag(name: string): boolean {
    return this.values[name] === true
  }

  isChanged(name: string): boolean {
    return this.values[name] !== this.initial[name]
  }

  text(name: string): string | undefined {
    return this.raw(name).trim() || undefined
  }

  /** The selected value if it is still available, and otherwise the first available one. */
  choice(name: string, available: readonly string[]): string | undefined {
    const value = available.includes(this.raw(name)) ? this.raw(name) : available[0]
    this.values[name] = value ?? ''
    return value
  }

  /** Sets a value that depends on another field, unless the user has edited it. */
  suggest(name: string, value: string): void {
    this.values[name] = this.edits[name] ?? value
  }

  integer(name: string, min: number, max: number): number | undefined {
    const text = this.text(name)
    if (text === undefined) {
      return undefined
    }
    const value = Number(text)
    if (!/^\d+$/.test(text) || value < min || value > max) {
      this.errors.set(name, `Enter a whole number from ${min} to ${max.toLocaleString('en')}.`)
    }
    return value
  }

  /** Reads a size in GiB and returns MiB. */
  mebibytes(name: string, minMib: number, maxMib: number): number | undefined {
    const text = this.text(name)
    if (text === undefined) {
      return undefined
    }
    const mib = Math.round(Number(text) * MIB_PER_GIB)
    if (!/^(\d+|\d*\.\d+)$/.test(text) || mib < minMib || mib > maxMib) {
      this.errors.set(name, `Enter a size from ${formatMibAsGib(minMib)} to ${formatMibAsGib(maxMib)} GiB.`)
    }
    return mib
  }

  matching(name: string, pattern: RegExp, message: string): string | undefined {
    const text = this.text(name)
    if (text !== undefined && !pattern.test(text)) {
      this.errors.set(name, message)
    }
    return text
  }

  list(name: string, separator: RegExp): readonly string[] {
    return this.raw(name)
      .split(separator)
      .map((item) => item.trim())
      .filter(Boolean)
  }

  required<T>(value: T | undefined, prompt: string): T | undefined {
    if (value === undefined) {
      this.prompts.push(prompt)
    }
    return value
  }
}

/** Edits that are stored outside a form, so that they survive while it is not shown. */
export interface Draft {
  /** Only the values that differ from the initial ones. */
  readonly edits: FormValues
  readonly replace: (edits: FormValues) => void
}

/** Keeps the values of the first render as the baseline, so that a refetch never turns into an edit. */
export function useFormModel(initialValues: FormValues, draft?: Draft): FormModel {
  const [initial] = useState(initialValues)
  const [edits, setEdits] = useState<FormValues>({})
  if (draft) {
    return new FormModel(initial, draft.edits, (name, value) => {
      const { [name]: _, ...others } = draft.edits
      draft.replace(value === initial[name] ? others : { ...others, [name]: value })
    })
  }
  return new FormModel(initial, edits, (name, value) =>
    setEdits((current) => ({ ...current, [name]: value })),
  )
}
