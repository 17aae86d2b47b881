import { useQuery } from '@tanstack/react-query'
import { Notice } from '../../../components/status/Notice.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { GuestHaChoices } from '../../../contract/rest.gen.ts'
import { api } from '../../../lib/api/request.ts'
import { capitalize } from '../../../lib/format.ts'
import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { NumberInput, OptionsInput, SelectInput } from '../form/inputs.tsx'
import { SchedulePreview } from '../form/SchedulePreview.tsx'
import { formatGuest } from '../resourceActions.ts'
import type { GuestFormProps } from './props.ts'

const SCHEDULES = [
  ['*/1', 'Every minute'],
  ['*/5', 'Every 5 minutes'],
  ['*/15', 'Every 15 minutes'],
  ['*/30', 'Every 30 minutes'],
  ['*:00', 'Every hour'],
  ['*/6:00', 'Every 6 hours'],
  ['01:00', 'Every day at 01:00'],
] as const

const useHaChoices = (key: string, vmid: number) =>
  useQuery({
    queryKey: ['dialog', key, 'ha-choices', vmid],
    queryFn: () => api.get('/api/clusters/{key}/guests/{vmid}/ha-choices', { path: { key, vmid } }),
    gcTime: 0,
  })

export function AddToHaForm({ cluster, guest, onClose }: GuestFormProps) {
  const form = useFormModel({ group: '' })
  const groups = useHaChoices(cluster, guest.vmid).data?.groups ?? []
  const request = {
    title: `Add ${formatGuest(guest)} to HA`,
    tool: 'add_to_ha',
    args: { guest: guest.vmid, group: form.text('group'), cluster },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Add to HA" onClose={onClose}>
      <p>
        High availability (HA) restarts a running guest after a crash, and on another node if its node fails.
      </p>
      {groups.length > 0 && (
        <SelectInput
          name="group"
          label="HA group"
          options={[{ value: '', label: 'None' }, ...groups.map((value) => ({ value, label: value }))]}
        />
      )}
    </ActionForm>
  )
}

export function ReplicationForm(props: GuestFormProps) {
  const query = useHaChoices(props.cluster, props.guest.vmid)
  return (
    <QueryBoundary query={query} subject="target nodes">
      {({ replicationObstacle, replicationTargets }) =>
        replicationObstacle ? (
          <Notice title={`${formatGuest(props.guest)} cannot be replicated`}>
            <p>{capitalize(replicationObstacle)}.</p>
          </Notice>
        ) : (
          <JobForm {...props} targets={replicationTargets} />
        )
      }
    </QueryBoundary>
  )
}

interface JobFormProps extends GuestFormProps {
  readonly targets: GuestHaChoices['replicationTargets']
}

function JobForm({ cluster, guest, targetNode, targets, onClose }: JobFormProps) {
  const form = useFormModel({ target_node: targetNode ?? '', schedule: '*/15', rate_mbps: '' })
  const available = targets.filter(({ obstacle }) => obstacle === null).map(({ node }) => node)
  const target = form.required(
    form.choice('target_node', available),
    'No node can take a replica of this guest.',
  )
  const request = {
    title: `Create a replication job for ${formatGuest(guest)}`,
    tool: 'create_replication_job',
    args: {
      guest: guest.vmid,
      target_node: target,
      schedule: form.raw('schedule'),
      rate_mbps: form.integer('rate_mbps', 1, 100_000),
      cluster,
    },
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Create job" onClose={onClose}>
      <OptionsInput
        name="target_node"
        label="Target node"
        options={targets.map(({ node, obstacle }) => ({
          value: node,
          label: node,
          disabledReason: obstacle,
        }))}
      />
      <SelectInput
        name="schedule"
        label="Schedule"
        hint="A failover loses the changes since the last run."
        options={SCHEDULES}
      />
      <SchedulePreview text={form.raw('schedule')} cluster={cluster} kind="backup-job" />
      <NumberInput name="rate_mbps" label="Rate limit (MB/s)" placeholder="Unlimited" />
    </ActionForm>
  )
}
