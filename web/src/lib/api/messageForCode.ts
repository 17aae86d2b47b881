import { describeError } from './errors.ts'

/** Returns the error's message if it has the given server code, so that a form can show it at a field. */
export function messageForCode(error: unknown, code: string): string | null {
  const description = describeError(error)
  return description.code === code ? description.message : null
}
