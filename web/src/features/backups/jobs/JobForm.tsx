import type { BackupJobView } from '../../../contract/rest.gen.ts'
import { useNodes } from '../../actions/dialogs/pickers.tsx'
import { ActionForm } from '../../actions/form/ActionForm.tsx'
import { type FormModel, type FormValues, useFormModel } from '../../actions/form/FormModel.ts'
import { CheckboxInput, SelectInput, TextInput } from '../../actions/form/inputs.tsx'
import { SchedulePreview } from '../../actions/form/SchedulePreview.tsx'
import { GuestPicker } from './GuestPicker.tsx'
import { isRetentionChanged, RetentionFields, readRetention, toRetentionValues } from './RetentionFields.tsx'
import { useBackupStorages } from './useBackupStorages.ts'

const SELECTIONS = [
  ['guests', 'Selected guests'],
  ['all_except', 'All guests'],
  ['pool', 'Pool'],
] as const

const MODES = [
  ['snapshot', 'Snapshot'],
  ['suspend', 'Suspend'],
  ['stop', 'Stop'],
] as const

const NEW_JOB: FormValues = {
  storage: '',
  schedule: '02:00',
  selection: 'guests',
  all_except: '',
  pool: '',
  node: '',
  mode: 'snapshot',
  ...toRetentionValues(null),
  comment: '',
  enabled: true,
}

function getSelection({ all, pool }: BackupJobView): string {
  if (pool !== null) {
    return 'pool'
  }
  return all ? 'all_except' : 'guests'
}

const toFormValues = (job: BackupJobView): FormValues => ({
  storage: job.storage ?? '',
  schedule: job.schedule,
  selection: getSelection(job),
  guests: job.guests.join(),
  all_except: job.exclude.join(),
  pool: job.pool ?? '',
  node: job.node ?? '',
  mode: job.mode,
  ...toRetentionValues(job.retention),
  comment: job.comment ?? '',
  enabled: job.enabled,
})

const readIds = (form: FormModel, name: string) => form.list(name, /,/).map(Number)

function readSelection(form: FormModel): Record<string, unknown> {
  switch (form.raw('selection')) {
    case 'pool':
      return { pool: form.required(form.text('pool'), 'Enter a pool.') }
    case 'all_except':
      return { all_except: readIds(form, 'all_except') }
    default:
      form.required(form.text('guests'), 'Select at least one guest.')
      return { guests: readIds(form, 'guests') }
  }
}

/** An edit sends only the changed settings, so that it keeps changes that were made in Proxmox meanwhile. */
function readArguments(form: FormModel, isEdit: boolean): Record<string, unknown> {
  const settings = Object.entries({
    storage: form.text('storage'),
    schedule: form.required(form.text('schedule'), 'Enter a schedule.'),
    node: form.raw('node'),
    mode: form.raw('mode'),
    retention: readRetention(form),
    comment: form.raw('comment').trim(),
    enabled: form.flag('enabled'),
    ...readSelection(form),
  })
  const isChanged = (name: string) =>
    (name === 'retention' ? isRetentionChanged(form) : form.isChanged(name)) ||
    (name === form.raw('selection') && form.isChanged('selection'))
  const sent = settings.filter(([name, value]) => (isEdit ? isChanged(name) : value !== ''))
  form.required(sent[0], 'Change a setting.')
  return Object.fromEntries(sent)
}

interface Props {
  readonly cluster: string
  /** The job to edit. Without one, the form creates a job. */
  readonly job?: BackupJobView | undefined
  /** The guests that a new job starts with. */
  readonly guests?: readonly number[] | undefined
  /** The schedule that a new job starts with. */
  readonly schedule?: string | undefined
  readonly onClose: () => void
}

export function JobForm({ cluster, job, guests = [], schedule, onClose }: Props) {
  const form = useFormModel(
    job ? toFormValues(job) : { ...NEW_JOB, guests: guests.join(), ...(schedule && { schedule }) },
  )
  const nodes = useNodes(cluster)
  const storages = useBackupStorages(cluster)
  const storageOptions = storages.map(({ name, shared }) => ({
    value: name,
    label: shared ? name : `${name} (on each node)`,
  }))
  if (!job) {
    const names = storages.map(({ name }) => name)
    form.required(form.choice('storage', names), 'The cluster has no backup storage.')
  } else if (!storages.some(({ name }) => name === job.storage)) {
    storageOptions.unshift({ value: job.storage ?? '', label: job.storage ?? 'Default' })
  }
  const args = { ...readArguments(form, job !== undefined), cluster }
  const request = job
    ? { title: `Change backup job "${job.name}"`, tool: 'update_backup_job', args: { ...args, job: job.id } }
    : { title: 'Create backup job', tool: 'create_backup_job', args }
  const selection = form.raw('selection')
  return (
    <ActionForm form={form} request={request} submitLabel={job ? 'Save job' : 'Create job'} onClose={onClose}>
      <div className="field-row">
        <SelectInput name="storage" label="Storage" options={storageOptions} />
        <SelectInput name="mode" label="Mode" options={MODES} />
      </div>
      <TextInput
        name="schedule"
        label="Schedule"
        hint="Such as 21:00, mon..fri 22:30 or “every Sunday at 1am”, in node time."
      />
      <SchedulePreview text={form.raw('schedule').trim()} cluster={cluster} kind="backup-job" />
      <div className="field-row">
        <SelectInput name="selection" label="Back up" options={SELECTIONS} />
        <SelectInput
          name="node"
          label="Node"
          options={[
            { value: '', label: 'All nodes' },
            ...nodes.map(({ name }) => ({ value: name, label: name })),
          ]}
        />
      </div>
      {selection === 'pool' ? (
        <TextInput name="pool" label="Pool" />
      ) : (
        <GuestPicker
          cluster={cluster}
          label={selection === 'guests' ? 'Guests' : 'Excluded guests'}
          value={readIds(form, selection)}
          onChange={(vmids) => form.set(selection, [...vmids].sort((a, b) => a - b).join())}
        />
      )}
      <RetentionFields form={form} />
      <TextInput name="comment" label="Comment" maxLength={512} />
      <CheckboxInput name="enabled" label="Enabled" />
    </ActionForm>
  )
}
