import { Elapsed } from '../../components/Elapsed.tsx'
import type { GuestBackupCoverage } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { BACKUP_STATES } from './backupStates.ts'

/** The age of a guest's last backup, or the problem with it. */
export function LastBackup({ coverage }: { readonly coverage: GuestBackupCoverage }) {
  const { state, reason, lastBackupAt } = coverage
  if (state === 'ok' && lastBackupAt) {
    return (
      <span title={formatTimestamp(lastBackupAt)}>
        <Elapsed since={lastBackupAt} /> ago
      </span>
    )
  }
  const { label, tone } = BACKUP_STATES[state]
  return (
    <span className={tone === 'neutral' ? 'dim' : `text-${tone}`} title={reason ?? undefined}>
      {label}
    </span>
  )
}
