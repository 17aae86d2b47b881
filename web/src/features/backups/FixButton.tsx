import type { BackupCause, GuestBackupCoverage } from '../../contract/rest.gen.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { useActionsBlocked } from '../actions/permissions/useActionsBlocked.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import type { AddToJobTarget } from './jobs/AddToJobDialog.tsx'

const isFixable = ({ kind, disk }: BackupCause) =>
  kind === 'noJob' ||
  kind === 'jobDisabled' ||
  kind === 'jobOnOtherNode' ||
  kind === 'sameNode' ||
  disk !== null

interface Props {
  readonly item: GuestBackupCoverage
  readonly onAddToJob: (target: AddToJobTarget) => void
}

/** Fixes the guest's first cause that has a fix. */
export function FixButton({ item: { cluster, vmid, name, state, causes }, onAddToJob }: Props) {
  const blockedReason = useActionsBlocked()
  const cause = causes.find(isFixable)
  if (!cause || state === 'ignored') {
    return null
  }
  if (cause.job !== null) {
    const request = {
      title: `Change the backup job of ${formatGuest({ name, vmid })}`,
      tool: 'update_backup_job',
      args: { job: cause.job, enabled: true, cluster },
      confirmLabel: 'Enable job',
    }
    return (
      <ActionButton cluster={cluster} request={request}>
        Enable job…
      </ActionButton>
    )
  }
  if (cause.disk !== null) {
    const request = {
      title: `Add ${cause.disk} to the backups of ${formatGuest({ name, vmid })}`,
      tool: 'include_disk_in_backup',
      args: { guest: vmid, disk: cause.disk, cluster },
      confirmLabel: 'Include disk',
    }
    return (
      <ActionButton cluster={cluster} request={request}>
        Include disk…
      </ActionButton>
    )
  }
  return (
    <button
      type="button"
      className="btn"
      disabled={Boolean(blockedReason)}
      title={blockedReason ?? undefined}
      onClick={() => onAddToJob({ cluster, guests: [{ vmid, name }], sharedOnly: cause.kind === 'sameNode' })}
    >
      Add to job…
    </button>
  )
}
