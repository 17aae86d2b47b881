export const roleOptions = [
  { value: 'viewer', label: 'Viewer', detail: 'Read-only access.' },
  {
    value: 'operator',
    label: 'Operator',
    detail: 'Can also run actions. Actions above the ceiling need approval.',
  },
] as const

export const ceilingOptions = [
  ['green', 'Read-only (GREEN)'],
  ['yellow', 'Start, snapshot and back up (YELLOW)'],
] as const

export const expiryOptions = [
  ['7', 'In 7 days'],
  ['30', 'In 30 days'],
  ['90', 'In 90 days'],
  ['365', 'In 1 year'],
  ['', 'Never'],
] as const
