/** The attributes of a field for an address, key or identifier, which the browser must not complete or correct. */
export const LITERAL_INPUT = {
  className: 'mono',
  autoComplete: 'off',
  autoCapitalize: 'none',
  spellCheck: false,
} as const
