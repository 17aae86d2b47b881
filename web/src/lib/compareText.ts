/** Sorts "pve2" before "pve10". `localeCompare` with options would build a collator for every comparison. */
export const compareText: (a: string, b: string) => number = new Intl.Collator('en', { numeric: true })
  .compare
