import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { describeError } from '../../lib/errors.ts'
import { formatDenial } from './denialMessages.ts'

/** Shows why the gate refused a call, and the next step. */
export function ActionError({ error }: { readonly error: unknown }) {
  if (!error) {
    return null
  }
  const { code, message, commands } = describeError(error)
  return (
    <ErrorMessage
      error={{ message: commands.length > 0 ? message : formatDenial(code, message), commands }}
    />
  )
}
