import { buildPath } from '../../lib/urlPath.ts'

/** A tool's name as one would say it, such as "Create snapshot". */
export const formatToolName = (name: string): string => {
  const words = name.replaceAll('_', ' ').replace(/\bvm\b/g, 'VM')
  return words.charAt(0).toUpperCase() + words.slice(1)
}

/** What a call is given, as one would say it: "guest 104, name before-upgrade". */
export const formatToolArguments = (args: unknown): string =>
  Object.entries((args ?? {}) as Record<string, unknown>)
    .map(([name, value]) => {
      const said = typeof value === 'object' ? JSON.stringify(value) : String(value)
      return `${name.replaceAll('_', ' ')} ${said}`
    })
    .join(', ')

/** Where a tool's own form stands, filled in with what is known. */
export function toolPath(tool: string, args: Readonly<Record<string, unknown>>): string {
  const known = Object.entries(args).map(([name, value]) => [name, String(value)])
  return `${buildPath('tools', tool)}?${new URLSearchParams(known)}`
}
