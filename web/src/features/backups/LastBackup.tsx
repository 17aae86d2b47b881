import { Elapsed } from '../../components/Elapsed.tsx'
import type { GuestBackupCoverage } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { BACKUP_STATES } from './backupStates.ts'

/** The age of a guest's last backup, or the problem with it. A failed attempt is shown beside it. */
export function LastBackup({ coverage }: { readonly coverage: GuestBackupCoverage }) {
  const { protection, protectionReason, lastBackupAt, lastError } = coverage
  const { label, tone } = BACKUP_STATES[protection]
  return (
    <>
      {protection === 'ok' && lastBackupAt ? (
        <span title={formatTimestamp(lastBackupAt)}>
          <Elapsed since={lastBackupAt} /> ago
        </span>
      ) : (
        <span className={tone === 'neutral' ? 'dim' : `text-${tone}`} title={protectionReason ?? undefined}>
          {label}
        </span>
      )}
      {lastError && (
        <span className="text-bad" title={lastError}>
          {' '}
          · Failed
        </span>
      )}
    </>
  )
}
