import { EmptyState } from '../../../components/EmptyState.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import type { MigrationTarget } from '../../../contract/rest.gen.ts'
import { formatBytes, formatPercent } from '../../../lib/format.ts'
import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { OptionsInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import { DeleteSnapshotsInput, getDeleteSnapshots } from './DeleteSnapshotsInput.tsx'
import type { GuestFormProps } from './props.ts'
import { useMigrationTargets } from './queries.ts'

export function MigrateForm(props: GuestFormProps) {
  const query = useMigrationTargets(props.cluster, props.guest.vmid)
  return (
    <QueryBoundary query={query} subject="target nodes">
      {({ targets }) =>
        targets.length === 0 ? (
          <EmptyState title="This cluster has no other node" />
        ) : (
          <TargetForm {...props} targets={targets} />
        )
      }
    </QueryBoundary>
  )
}

const toOption = ({ node, available, reason, freeMemory, cpu, warnings }: MigrationTarget) => ({
  value: node,
  label: node,
  detail: (
    <>
      {freeMemory !== null && `${formatBytes(freeMemory)} memory free, CPU ${formatPercent(cpu)}`}{' '}
      {warnings.length > 0 && <span className="text-warn">{warnings.join(' ')}</span>}
    </>
  ),
  disabledReason: available ? null : (reason ?? 'Unavailable'),
})

/** Leaves out warnings that apply to every available target, because the plan shows them. */
const getDistinctWarnings = ({ warnings }: MigrationTarget, targets: readonly MigrationTarget[]) =>
  warnings.filter((warning) => targets.some((other) => other.available && !other.warnings.includes(warning)))

const isBlockedBySnapshots = ({ blockingSnapshots = [] }: MigrationTarget) => blockingSnapshots.length > 0

function TargetForm({
  cluster,
  guest,
  targets: candidates,
  onClose,
}: GuestFormProps & { targets: readonly MigrationTarget[] }) {
  const form = useFormModel({ target_node: '' })
  const deleteSnapshots = getDeleteSnapshots(form)
  const targets = candidates.map((target) =>
    deleteSnapshots && isBlockedBySnapshots(target) ? { ...target, available: true } : target,
  )
  // The server lists the best target first.
  const available = targets.filter((target) => target.available).map(({ node }) => node)
  const target = form.required(form.choice('target_node', available), 'No node can take this guest.')
  const options = targets.map((candidate) =>
    toOption({ ...candidate, warnings: getDistinctWarnings(candidate, targets) }),
  )
  const request = {
    title: `Migrate ${formatGuest(guest)} to ${target}`,
    tool: 'migrate_guest',
    args: { guest: guest.vmid, target_node: target, delete_snapshots: deleteSnapshots, cluster },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Migrate" onClose={onClose}>
      <p>
        {guest.name} is on {guest.node} and has {formatBytes(guest.maxMemory)} of memory.
      </p>
      <OptionsInput name="target_node" label="Target node" options={options} />
      {candidates.some(isBlockedBySnapshots) && <DeleteSnapshotsInput />}
    </ActionForm>
  )
}
