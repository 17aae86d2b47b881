import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { MigrationTarget } from '../../../contract/rest.gen.ts'
import { formatBytes, formatPercent } from '../../../lib/format.ts'
import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { OptionsInput } from '../form/inputs.tsx'
import { formatGuest } from '../resourceActions.ts'
import { StorageSelect } from './pickers.tsx'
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

const toOption = ({
  node,
  available,
  reason,
  freeMemory,
  cpu,
  warnings,
  suggestedStorage,
}: MigrationTarget) => ({
  value: node,
  label: node,
  detail: (
    <>
      {freeMemory !== null && `${formatBytes(freeMemory)} memory free, CPU ${formatPercent(cpu)}`}{' '}
      {suggestedStorage && (
        <span className="text-warn">Lacks a storage of this guest, so its disks need a target storage.</span>
      )}
      {warnings.length > 0 && <span className="text-warn">{warnings.join(' ')}</span>}
    </>
  ),
  disabledReason: available ? null : (reason ?? 'Unavailable'),
})

/** Leaves out warnings that apply to every available target, because the plan shows them. */
const getDistinctWarnings = ({ warnings }: MigrationTarget, targets: readonly MigrationTarget[]) =>
  warnings.filter((warning) => targets.some((other) => other.available && !other.warnings.includes(warning)))

function TargetForm({
  cluster,
  guest,
  targets: candidates,
  onClose,
}: GuestFormProps & { targets: readonly MigrationTarget[] }) {
  const form = useFormModel({ target_node: '', target_storage: '' })
  const targets = candidates.map((target) => ({
    ...target,
    available: target.available || Boolean(target.suggestedStorage),
  }))
  // The server lists the best target first.
  const available = targets.filter((target) => target.available).map(({ node }) => node)
  const target = form.required(form.choice('target_node', available), 'No node can take this guest.')
  const options = targets.map((candidate) =>
    toOption({ ...candidate, warnings: getDistinctWarnings(candidate, targets) }),
  )
  const { storages = [], suggestedStorage } = targets.find(({ node }) => node === target) ?? {}
  // The empty value keeps each disk on the storage of the same name.
  const storage = form.choice('target_storage', [suggestedStorage ?? '', ...storages.map(({ name }) => name)])
  const request = {
    title: `Migrate ${formatGuest(guest)} to ${target}`,
    tool: 'migrate_guest',
    args: {
      guest: guest.vmid,
      target_node: target,
      target_storage: storage || undefined,
      cluster,
    },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Migrate" onClose={onClose}>
      <p>
        {guest.name} is on {guest.node} and has {formatBytes(guest.maxMemory)} of memory.
      </p>
      <OptionsInput name="target_node" label="Target node" options={options} />
      {storages.length > 0 && (
        <StorageSelect
          name="target_storage"
          label="Target storage"
          storages={storages}
          {...(!suggestedStorage && { defaultLabel: 'Same as now' })}
        />
      )}
    </ActionForm>
  )
}
