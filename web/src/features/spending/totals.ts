import type { SpendLine } from '../../contract/rest.gen.ts'

const DAY = 86_400_000

export interface SpendingTotal {
  readonly key: string
  readonly micros: number
  readonly calls: number
  readonly input: number
  readonly output: number
}

/** Adds up what has the same key, the dearest first. */
export function sumBy(lines: readonly SpendLine[], keyOf: (line: SpendLine) => string): readonly SpendingTotal[] {
  const all = new Map<string, SpendingTotal>()
  for (const line of lines) {
    const key = keyOf(line)
    const before = all.get(key) ?? { key, micros: 0, calls: 0, input: 0, output: 0 }
    all.set(key, {
      key,
      micros: before.micros + line.micros,
      calls: before.calls + line.calls,
      input: before.input + line.input,
      output: before.output + line.output,
    })
  }
  return [...all.values()].sort((a, b) => b.micros - a.micros || b.calls - a.calls)
}

/** Each of the last days (UTC), those without any cost too, the oldest first. */
export function sumByDay(
  lines: readonly SpendLine[],
  days: number,
  now: number,
): readonly { readonly day: string; readonly micros: number }[] {
  const known = new Map(sumBy(lines, (line) => line.day).map(({ key, micros }) => [key, micros]))
  return Array.from({ length: days }, (_, i) => {
    const day = new Date(now - (days - 1 - i) * DAY).toISOString().slice(0, 10)
    return { day, micros: known.get(day) ?? 0 }
  })
}
