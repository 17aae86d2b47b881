import { capitalize } from '../../lib/format.ts'

/** A tool's name in words, such as "Create snapshot". */
export const formatToolName = (name: string): string =>
  capitalize(name.replaceAll('_', ' ').replace(/\bvm\b/g, 'VM'))

/** A call's arguments in words, such as "guest 104, name before-upgrade". */
export const formatToolArguments = (args: unknown): string =>
  Object.entries((args ?? {}) as Record<string, unknown>)
    .map(([name, value]) => {
      const text = typeof value === 'object' ? JSON.stringify(value) : String(value)
      return `${name.replaceAll('_', ' ')} ${text}`
    })
    .join(', ')
