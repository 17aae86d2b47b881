/** In minutes. */
export const SILENCE_DURATIONS = [
  { value: '60', label: '1 hour' },
  { value: '480', label: '8 hours' },
  { value: '1440', label: '24 hours' },
  { value: '10080', label: '7 days' },
] as const
