import { useState } from 'react'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { Select } from '../../../components/forms/Select.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { Notice } from '../../../components/status/Notice.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { AbsentGuest } from '../../../contract/rest.gen.ts'
import { useNodes } from '../../actions/dialogs/pickers.tsx'
import { useActionsBlocked } from '../../actions/permissions/useActionsBlocked.ts'
import { runTool } from '../../actions/runs/runTool.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { formatBackupTime } from '../formatBackupTime.ts'
import { type RestorePlan, useRestorePlan } from './useRestorePlan.ts'

interface Props {
  readonly cluster: string
  readonly guests: readonly AbsentGuest[]
  readonly onClose: () => void
}

type GuestKey = { readonly vmid: number; readonly type: string | null }

const isSame = (a: GuestKey) => (b: GuestKey) => a.vmid === b.vmid && (b.type ?? a.type) === a.type

function formatLabel(guest: GuestKey, { guests, remaining, leftOut }: RestorePlan): string {
  const name = [...guests, ...remaining, ...leftOut].find(isSame(guest))?.name
  return name ? `${name} (${guest.vmid})` : `${guest.type === 'vm' ? 'VM' : 'Container'} ${guest.vmid}`
}

function describeOutcome(guest: GuestKey, plan: RestorePlan): string | undefined {
  const planned = plan.guests.find(isSame(guest))
  if (planned) {
    const backup =
      planned.backupAt === null ? '' : `, from the backup of ${formatBackupTime(planned.backupAt)}`
    return [`To ${planned.node}${backup}.`, ...planned.warnings].join(' ')
  }
  if (plan.remaining.some(isSame(guest))) {
    return 'Remains for a second job.'
  }
  const leftOut = plan.leftOut.find(isSame(guest))
  return leftOut && `Left out: ${leftOut.reason}`
}

function useDiskStorages(cluster: string): readonly string[] {
  const storages = useClusterStore(({ clusters }) => clusters[cluster]?.storages)
  const usable = [...(storages?.values() ?? [])].filter(
    ({ missing, content }) => !missing && (content.includes('images') || content.includes('rootdir')),
  )
  return [...new Set(usable.map(({ name }) => name))].sort()
}

/** Selects guests that exist only as backups, and hands their restores to the action dialog as one job. */
export function RestoreGuestsDialog(props: Props) {
  // The plan for all guests has their names, which only the configurations in the backups hold.
  const fullPlan = useRestorePlan(props.cluster, {})
  return (
    <TitledDialog title="Restore guests" wide onClose={props.onClose}>
      <QueryBoundary query={fullPlan} subject="the guests in the backups">
        {(data) => <RestoreGuestsForm {...props} fullPlan={data} />}
      </QueryBoundary>
    </TitledDialog>
  )
}

function RestoreGuestsForm({
  cluster,
  guests,
  fullPlan,
  onClose,
}: Props & { readonly fullPlan: RestorePlan }) {
  const nodes = useNodes(cluster).filter(({ status }) => status === 'online')
  const storages = useDiskStorages(cluster)
  const blockedReason = useActionsBlocked()
  const [cleared, setCleared] = useState<readonly number[]>([])
  const [node, setNode] = useState('')
  const [storage, setStorage] = useState('')
  const [start, setStart] = useState(false)
  const selected = [...new Set(guests.map(({ vmid }) => vmid))].filter((vmid) => !cleared.includes(vmid))
  const query = useRestorePlan(cluster, {
    guests: cleared.length === 0 ? undefined : selected,
    node: node || undefined,
    storage: storage || undefined,
    start: start || undefined,
  })
  const plan = selected.length > 0 ? query.data : undefined
  const isCurrent = plan !== undefined && !query.isPlaceholderData && !query.isError
  // The plan for all guests also names those that a dead node still owns.
  const others = fullPlan.leftOut.filter((other) => !guests.some((guest) => isSame(guest)(other)))
  const warnings = [
    ...(plan?.warnings ?? []),
    ...(plan?.unread ?? []).map(({ source, reason }) => `${source} may hold more backups. ${reason}`),
    ...others.map((other) => `${formatLabel(other, fullPlan)} is left out: ${other.reason}`),
  ]
  const submit = () => {
    if (plan) {
      const { title, steps } = plan
      onClose()
      void runTool({ title, tool: 'run_job', args: { title, steps }, confirmLabel: 'Restore guests' })
    }
  }
  return (
    <Form
      submitLabel="Restore these guests"
      busyLabel="Checking…"
      busy={query.isFetching}
      canSubmit={isCurrent && plan.steps.length > 0 && !blockedReason}
      error={blockedReason ?? query.error}
      onSubmit={submit}
      onCancel={onClose}
    >
      {guests.map((guest) => (
        <Checkbox
          key={`${guest.type}/${guest.vmid}`}
          label={formatLabel(guest, fullPlan)}
          hint={plan && selected.includes(guest.vmid) && describeOutcome(guest, plan)}
          checked={selected.includes(guest.vmid)}
          onChange={(checked) =>
            setCleared(checked ? cleared.filter((vmid) => vmid !== guest.vmid) : [...cleared, guest.vmid])
          }
        />
      ))}
      {nodes.length > 1 && (
        <Select
          label="Node"
          value={node}
          options={[['', 'Automatic'], ...nodes.map(({ name }) => [name, name] as const)]}
          onChange={setNode}
        />
      )}
      <Select
        label="Storage"
        value={storage}
        options={[['', 'Same as in the backup'], ...storages.map((name) => [name, name] as const)]}
        onChange={setStorage}
      />
      <Checkbox label="Start the guests in their start order" checked={start} onChange={setStart} />
      {warnings.map((warning) => (
        <Notice key={warning} title={warning} tone="warn" banner />
      ))}
    </Form>
  )
}
