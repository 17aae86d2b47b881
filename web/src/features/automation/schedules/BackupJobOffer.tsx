import { Notice } from '../../../components/status/Notice.tsx'
import { navigate } from '../../../lib/routing/navigation.ts'
import { buildPath } from '../../../lib/routing/urlPath.ts'
import { useHasWholeClusters } from '../../auth/store.ts'

interface Props {
  readonly cluster: string
  readonly guest: unknown
  readonly schedule: string
}

/** Offers to create a recurring backup as a Proxmox backup job, with the form's guest and schedule. */
export function BackupJobOffer({ cluster, guest, schedule }: Props) {
  if (!useHasWholeClusters()) {
    return null
  }
  const query = new URLSearchParams({ new: schedule, guest: String(guest ?? '') })
  const openJobForm = () => navigate(`${buildPath('c', cluster, 'backups', 'jobs')}?${query}`)
  return (
    <Notice banner title="A Proxmox backup job is recommended">
      <p>A job also runs while Jarvis is down, and prunes old backups.</p>
      <button type="button" className="btn" onClick={openJobForm}>
        Create backup job…
      </button>
    </Notice>
  )
}
