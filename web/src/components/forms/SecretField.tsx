import type { ComponentProps } from 'react'
import { Checkbox } from './Checkbox.tsx'
import { Field } from './Field.tsx'
import { LITERAL_INPUT } from './literalInput.ts'

/** The entered secret. An empty text keeps the saved one, and null removes it. */
export type SecretInput = string | null

/** In a request, null keeps the saved secret and an empty text removes it. */
export const toSecretRequest = (input: SecretInput): string | null => (input === null ? '' : input || null)

function parseOrigin(address: string): string | null {
  try {
    // `origin` is "null" for schemes such as mqtt.
    const { protocol, host } = new URL(address)
    return host ? `${protocol}//${host}` : null
  } catch {
    return null
  }
}

/** Whether the scheme, host or port has changed. The server judges an address that is incomplete. */
export function hasOtherOrigin(saved: string | null | undefined, entered: string): boolean {
  const savedOrigin = parseOrigin(saved ?? '')
  const enteredOrigin = parseOrigin(entered)
  return savedOrigin !== null && enteredOrigin !== null && savedOrigin !== enteredOrigin
}

interface Props extends Omit<ComponentProps<typeof Field>, 'value' | 'onChange'> {
  /** What the secret is called, as in "Remove the saved key". */
  readonly noun: string
  readonly isSaved: boolean
  /** The saved secret belongs to another address, so it must be entered again or removed. */
  readonly isOutdated?: boolean
  /** The connection needs the secret, so it cannot be removed. */
  readonly required?: boolean
  readonly value: SecretInput
  readonly onChange: (value: SecretInput) => void
}

/** Enters, keeps or removes a secret, which the server never returns. */
export function SecretField({
  noun,
  isSaved,
  isOutdated = false,
  required = false,
  hint,
  value,
  onChange,
  ...field
}: Props) {
  const isRemoved = value === null
  const savedHint = isOutdated
    ? `The saved ${noun} belongs to another address.`
    : `Leave empty to keep the saved ${noun}.`
  return (
    <>
      <Field
        {...LITERAL_INPUT}
        {...field}
        type="password"
        hint={isSaved ? !isRemoved && savedHint : hint}
        required={isSaved ? isOutdated : required}
        disabled={isRemoved}
        value={value ?? ''}
        onChange={(event) => onChange(event.target.value)}
      />
      {((isSaved && !required) || isRemoved) && (
        <Checkbox
          label={`Remove the saved ${noun}`}
          checked={isRemoved}
          onChange={(checked) => onChange(checked ? null : '')}
        />
      )}
    </>
  )
}
