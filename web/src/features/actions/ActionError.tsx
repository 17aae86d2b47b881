import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { describeError } from '../../lib/api/errors.ts'
import { getCause } from '../../lib/api/http.ts'
import { formatDenial } from './permissions/denialMessages.ts'

/** Shows why the gate refused a call, and the next step. */
export function ActionError({ error }: { readonly error: unknown }) {
  if (!error) {
    return null
  }
  const { code, message, commands } = describeError(error)
  return (
    <ErrorMessage
      error={{
        message: commands.length > 0 ? message : formatDenial({ code, message, cause: getCause(error) }),
        commands,
      }}
    />
  )
}
