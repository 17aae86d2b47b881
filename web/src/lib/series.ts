type Values = readonly (number | null)[]

/** Inserts a null sample wherever samples are missing, so that a chart draws a gap instead of a line. */
export function insertGaps(
  times: readonly number[],
  values: readonly Values[],
  step: number,
): { readonly times: number[]; readonly values: (number | null)[][] } {
  const filled: number[] = []
  const columns: (number | null)[][] = values.map(() => [])
  const append = (time: number, index: number | null) => {
    filled.push(time)
    for (const [i, column] of columns.entries()) {
      column.push(index === null ? null : (values[i]?.[index] ?? null))
    }
  }
  for (const [i, time] of times.entries()) {
    const previous = times[i - 1]
    if (previous !== undefined && step > 0 && time - previous > 2.5 * step) {
      append(previous + step, null)
    }
    append(time, i)
  }
  return { times: filled, values: columns }
}

/** Returns at most `limit` evenly spaced indices, including the last one. */
export function sampleIndices(length: number, limit: number): readonly number[] {
  const stride = Math.max(1, Math.ceil(length / limit))
  const indices: number[] = []
  for (let i = length - 1; i >= 0; i -= stride) {
    indices.push(i)
  }
  return indices.reverse()
}
