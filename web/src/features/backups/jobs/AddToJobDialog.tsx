import { useState } from 'react'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { BackupJobView } from '../../../contract/rest.gen.ts'
import { formatCount } from '../../../lib/format.ts'
import { ActionForm } from '../../actions/form/ActionForm.tsx'
import { useFormModel } from '../../actions/form/FormModel.ts'
import { OptionsInput } from '../../actions/form/inputs.tsx'
import { UnavailableSources } from '../UnavailableSources.tsx'
import { JobForm } from './JobForm.tsx'
import { useBackupJobs } from './useBackupJobs.ts'
import { useBackupStorages } from './useBackupStorages.ts'

export interface AddToJobTarget {
  readonly cluster: string
  readonly guests: readonly { readonly vmid: number; readonly name: string }[]
  /** Offers only jobs that write to shared storage. */
  readonly sharedOnly?: boolean
}

interface Props {
  readonly target: AddToJobTarget
  readonly onClose: () => void
}

const describeGuests = ({ guests }: AddToJobTarget) =>
  guests.length === 1 ? guests[0]?.name : formatCount(guests.length, 'guest')

/** Adds guests to an existing job, or creates a job for them. */
export function AddToJobDialog({ target, onClose }: Props) {
  const jobs = useBackupJobs(target.cluster)
  return (
    <TitledDialog title={`Add ${describeGuests(target)} to a backup job`} wide onClose={onClose}>
      <QueryBoundary query={jobs} subject="backup jobs">
        {({ items, unavailable }) =>
          unavailable.length > 0 ? (
            <UnavailableSources title="Cannot read the backup jobs" sources={unavailable} />
          ) : (
            <AddToJobForm target={target} jobs={items} onClose={onClose} />
          )
        }
      </QueryBoundary>
    </TitledDialog>
  )
}

function AddToJobForm({ target, jobs, onClose }: Props & { readonly jobs: readonly BackupJobView[] }) {
  const { cluster, guests, sharedOnly } = target
  const form = useFormModel({ job: '' })
  const storages = useBackupStorages(cluster)
  const [isCreating, setCreating] = useState(false)
  const vmids = guests.map(({ vmid }) => vmid)
  const suitable = jobs.filter(
    ({ enabled, pool, storage, onlyRootCanEdit }) =>
      enabled &&
      !onlyRootCanEdit &&
      pool === null &&
      (!sharedOnly || storages.some(({ name, shared }) => shared && name === storage)),
  )
  if (isCreating || suitable.length === 0) {
    return <JobForm cluster={cluster} guests={vmids} onClose={onClose} />
  }
  const ids = suitable.map(({ id }) => id)
  const request = {
    title: `Add ${describeGuests(target)} to a backup job`,
    tool: 'add_to_backup_job',
    args: { job: form.choice('job', ids), guests: vmids, cluster },
  }
  const options = suitable.map(({ id, name, schedule, storage, guestCount }) => ({
    value: id,
    label: name,
    detail: `${schedule}, to ${storage ?? 'the default storage'}, ${formatCount(guestCount, 'guest')}`,
  }))
  return (
    <ActionForm form={form} request={request} submitLabel="Add to job" onClose={onClose}>
      <OptionsInput name="job" label="Job" options={options} />
      <button type="button" className="btn" onClick={() => setCreating(true)}>
        Create a new job instead
      </button>
    </ActionForm>
  )
}
