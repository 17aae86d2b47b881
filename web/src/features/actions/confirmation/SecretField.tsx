import { Field } from '../../../components/forms/Field.tsx'
import type { SecretRequest } from '../../../contract/rest.gen.ts'

interface Props {
  readonly request: SecretRequest
  readonly value: string
  readonly onChange: (value: string) => void
}

/** The secret that a plan asks its approver for, such as a storage's password. */
export function SecretField({ request, value, onChange }: Props) {
  return (
    <Field
      label={request.label}
      type="password"
      // Otherwise a browser fills in the user's own password.
      autoComplete="new-password"
      required
      hint="Jarvis sends it to Proxmox and does not store it."
      value={value}
      onChange={(event) => onChange(event.target.value)}
    />
  )
}
