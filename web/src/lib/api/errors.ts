import { withoutCommands } from '../commands.ts'
import { ApiError } from './http.ts'

export interface ErrorDescription {
  readonly message: string
  /** The server's error code, or an empty string. */
  readonly code: string
  /** The HTTP status, or 0 if there was no response. */
  readonly status: number
  /** Commands that fix the error when run on a node. */
  readonly commands: readonly string[]
}

/** Describes any thrown value, or an earlier description, for display. */
export function describeError(error: unknown): ErrorDescription {
  if (error instanceof ApiError) {
    const { code, status, commands } = error
    // The commands are shown separately, with a copy button.
    return { message: withoutCommands(error.message, commands), code, status, commands }
  }
  const fields: Partial<Record<keyof ErrorDescription, unknown>> =
    typeof error === 'object' && error !== null ? error : { message: error }
  const { message, code, status, commands } = fields
  return {
    message: typeof message === 'string' && message ? message : 'An unexpected error occurred.',
    code: typeof code === 'string' ? code : '',
    status: typeof status === 'number' ? status : 0,
    commands: Array.isArray(commands) ? commands : [],
  }
}
