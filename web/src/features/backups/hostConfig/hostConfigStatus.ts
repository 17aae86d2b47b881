import type { BadgeTone } from '../../../components/status/Badge.tsx'
import type { HostConfigNode } from '../../../contract/rest.gen.ts'

/** A day, plus time for the hourly check and one retry. */
const OVERDUE_AFTER_MS = 26 * 60 * 60 * 1000

export function getHostConfigStatus(
  { canBackUp, error, versions: [latest] }: HostConfigNode,
  now: number,
): { readonly label: string; readonly tone: BadgeTone } {
  if (!canBackUp) {
    return { label: 'No SSH access', tone: latest ? 'warn' : 'neutral' }
  }
  if (error !== null) {
    return { label: 'Failed', tone: 'bad' }
  }
  if (!latest) {
    return { label: 'No backup', tone: 'warn' }
  }
  return now - Date.parse(latest.checkedAt) > OVERDUE_AFTER_MS
    ? { label: 'Overdue', tone: 'warn' }
    : { label: 'Backed up', tone: 'ok' }
}
