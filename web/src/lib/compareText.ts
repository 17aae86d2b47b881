// Shared, because `localeCompare` with options builds a collator for every comparison.
const collator = new Intl.Collator('en', { numeric: true, sensitivity: 'base' })

/** Sorts "pve2" before "pve10", and ignores case and accents. */
export const compareText: (a: string, b: string) => number = collator.compare
