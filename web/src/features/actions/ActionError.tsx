import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { describeDenial } from './permissions/denialMessages.ts'

/** Shows why the gate refused a call, and the next step. */
export function ActionError({ error }: { readonly error: unknown }) {
  return error ? <ErrorMessage error={describeDenial(error)} /> : null
}
