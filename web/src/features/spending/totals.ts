import type { SpendLine } from '../../contract/rest.gen.ts'

const DAY_MS = 86_400_000

export interface SpendingTotal {
  readonly key: string
  readonly micros: number
  readonly calls: number
  readonly input: number
  readonly output: number
}

/** Groups lines by key and sums them, most expensive first. */
export function sumBy(
  lines: readonly SpendLine[],
  getKey: (line: SpendLine) => string,
): readonly SpendingTotal[] {
  const totals = new Map<string, SpendingTotal>()
  for (const line of lines) {
    const key = getKey(line)
    const total = totals.get(key) ?? { key, micros: 0, calls: 0, input: 0, output: 0 }
    totals.set(key, {
      key,
      micros: total.micros + line.micros,
      calls: total.calls + line.calls,
      input: total.input + line.input,
      output: total.output + line.output,
    })
  }
  return [...totals.values()].sort((a, b) => b.micros - a.micros || b.calls - a.calls)
}

/** Returns the cost of each of the last UTC days, oldest first, including days without cost. */
export function sumByDay(
  lines: readonly SpendLine[],
  days: number,
  now: number,
): readonly { readonly day: string; readonly micros: number }[] {
  const costs = new Map(sumBy(lines, (line) => line.day).map(({ key, micros }) => [key, micros]))
  return Array.from({ length: days }, (_, i) => {
    const day = new Date(now - (days - 1 - i) * DAY_MS).toISOString().slice(0, 10)
    return { day, micros: costs.get(day) ?? 0 }
  })
}
