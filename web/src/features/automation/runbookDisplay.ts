import type { BadgeTone } from '../../components/status/Badge.tsx'
import type { RunbookView } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'

/** The autonomy level at which fixes are proposed for approval. */
const ASK_FIRST_LEVEL = 2

/** Formats `restart-crashed-vm` as "Restart crashed VM". */
export const formatRunbookName = (name: string): string =>
  capitalize(name.replaceAll('-', ' ').replace(/\bvm\b/, 'VM'))

export function getRunbookMode({ enabled, needs, level }: Pick<RunbookView, 'enabled' | 'needs' | 'level'>): {
  readonly label: string
  readonly tone: BadgeTone
} {
  if (!enabled) {
    return { label: 'Disabled', tone: 'neutral' }
  }
  if (level < ASK_FIRST_LEVEL) {
    return { label: 'Automatic fixes are off', tone: 'neutral' }
  }
  if (needs > ASK_FIRST_LEVEL && level >= needs) {
    return { label: 'Runs automatically', tone: 'ok' }
  }
  return { label: 'Needs approval', tone: 'info' }
}
