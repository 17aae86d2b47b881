import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { SnapshotView } from '../../../contract/rest.gen.ts'
import { formatDate, formatTime, formatTimestamp } from '../../../lib/format.ts'
import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { CheckboxInput, OptionsInput, TextInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import type { GuestFormProps } from './props.ts'
import { useSnapshots } from './queries.ts'

const SNAPSHOT_NAME = /^(?!current$)[a-zA-Z][\w-]{1,39}$/
const NAME_RULE =
  'Use 2 to 40 letters, digits, dashes and underscores, starting with a letter. “current” is reserved.'

const suggestName = (now: number) =>
  `snap-${formatDate(now).replaceAll('-', '')}-${formatTime(now).replaceAll(':', '')}`

export function SnapshotForm({ cluster, guest, onClose }: GuestFormProps) {
  const form = useFormModel({ name: suggestName(Date.now()) })
  const name = form.required(form.matching('name', SNAPSHOT_NAME, NAME_RULE), 'Enter a name.')
  const canIncludeRam = guest.type === 'vm' && guest.status === 'running'
  const request = {
    title: `Take snapshot ${name} of ${formatGuest(guest)}`,
    tool: 'create_snapshot',
    args: {
      guest: guest.vmid,
      name,
      description: form.text('description'),
      with_memory: canIncludeRam ? form.flag('with_memory') : undefined,
      cluster,
    },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Take snapshot" onClose={onClose}>
      <TextInput name="name" label="Name" />
      <TextInput name="description" label="Description (optional)" maxLength={500} />
      {canIncludeRam && <CheckboxInput name="with_memory" label="Include RAM" />}
    </ActionForm>
  )
}

type RollbackProps = GuestFormProps & { readonly snapshot?: string | undefined }

export function RollbackForm(props: RollbackProps) {
  const query = useSnapshots(props.cluster, props.guest.vmid)
  return (
    <QueryBoundary query={query} subject="snapshots">
      {(rows) => {
        const snapshots = rows
          .filter(({ name }) => name !== 'current')
          .sort((a, b) => (b.at ?? '').localeCompare(a.at ?? ''))
        return snapshots.length === 0 ? (
          <EmptyState title="No snapshots" />
        ) : (
          <SnapshotPicker {...props} snapshots={snapshots} />
        )
      }}
    </QueryBoundary>
  )
}

const toOption = ({ name, at, description, memory }: SnapshotView) => ({
  value: name,
  label: name,
  detail: [at && formatTimestamp(at), memory && 'with RAM', description].filter(Boolean).join(' · '),
})

function SnapshotPicker({
  snapshots,
  ...props
}: RollbackProps & { readonly snapshots: readonly SnapshotView[] }) {
  const { cluster, guest, snapshot, onClose } = props
  const form = useFormModel({ name: snapshot ?? snapshots[0]?.name ?? '' })
  // No fallback to another snapshot: a rollback discards data.
  const name = form.required(
    snapshots.find((row) => row.name === form.raw('name'))?.name,
    'Select a snapshot.',
  )
  const request = {
    title: `Roll back ${formatGuest(guest)} to ${name}`,
    tool: 'rollback_snapshot',
    args: { guest: guest.vmid, name, cluster },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Roll back" danger onClose={onClose}>
      <OptionsInput name="name" label="Snapshot" options={snapshots.map(toOption)} />
    </ActionForm>
  )
}
