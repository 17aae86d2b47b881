import { toolTitles } from '../../contract/toolTitles.gen.ts'
import { capitalize, formatCount } from '../../lib/format.ts'
import { escapeText, readJob } from './jobs/jobCall.ts'

const ABBREVIATIONS = /\b(vm(?=s?\b)|(ssh|pbs|zfs|ha|nvr|url|iso)\b)/g

/** Its title and arguments say nothing to a user. Only its plan names the change. */
export const SETTING_TOOL = 'proxmox_change'

/** A tool's title for users, such as "Create snapshot". */
export function formatToolName(name: string): string {
  const words = name.replaceAll('_', ' ').replace(ABBREVIATIONS, (word) => word.toUpperCase())
  return (Object.hasOwn(toolTitles, name) && toolTitles[name]) || capitalize(words.replace('ceph', 'Ceph'))
}

/** A call's arguments in words, such as "guest 104, name before-upgrade". */
export function formatToolArguments(tool: string, args: unknown): string {
  if (tool === SETTING_TOOL) {
    return ''
  }
  const job = readJob(tool, args)
  if (job) {
    return `“${escapeText(job.title)}”, ${formatCount(job.steps.length, 'step')}`
  }
  return Object.entries((args ?? {}) as Record<string, unknown>)
    .map(([name, value]) => {
      const text = typeof value === 'object' ? JSON.stringify(value) : String(value)
      return `${name.replaceAll('_', ' ')} ${text}`
    })
    .join(', ')
}
