/** The color token of each tone of a line. */
export const TONE_TOKENS = {
  accent: '--chart-1',
  plain: '--chart-2',
  good: '--chart-4',
  info: '--chart-3',
} as const
