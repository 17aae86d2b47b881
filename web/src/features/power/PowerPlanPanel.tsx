import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { DescriptionList } from '../../components/layout/DescriptionList.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../components/overlays/RemoveDialog.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import type { PowerPlanSettings, PowerPlanView, PowerReadiness, UpsStatus } from '../../contract/rest.gen.ts'
import { capitalize, formatCount, formatTimestamp } from '../../lib/format.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import { useHasRole } from '../auth/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { useUpsList } from '../ups/api.ts'
import { ArmPlanDialog } from './ArmPlanDialog.tsx'
import { deletePlan, setPlanMode } from './api.ts'
import { PowerPlanDialog } from './PowerPlanDialog.tsx'

interface Props {
  readonly cluster: Cluster
  readonly plan: PowerPlanView | null
  readonly readiness: PowerReadiness | undefined
}

const formatMinutes = (minutes: number | null | undefined) => formatCount(minutes ?? 0, 'minute')

function describeEarlyStop(
  { earlyGuests, earlyAfterMinutes }: PowerPlanSettings,
  { guests }: Cluster,
): string {
  const names = (earlyGuests ?? []).map((vmid) =>
    formatGuest(guests.get(vmid) ?? { name: 'deleted guest', vmid }),
  )
  return names.length === 0
    ? 'None'
    : `${names.join(', ')}, after ${formatMinutes(earlyAfterMinutes)} on battery`
}

function describeShutdown({
  shutdownChargePercent,
  shutdownRuntimeMinutes,
  shutdownAfterMinutes,
}: PowerPlanSettings): string {
  const conditions = [
    shutdownChargePercent && `at ${shutdownChargePercent}% charge`,
    shutdownRuntimeMinutes && `with ${formatMinutes(shutdownRuntimeMinutes)} of runtime left`,
    shutdownAfterMinutes && `after ${formatMinutes(shutdownAfterMinutes)} on battery`,
  ].filter(Boolean)
  return capitalize(
    conditions.length === 0 ? 'on low battery' : `${conditions.join(', ')}, or on low battery`,
  )
}

function describeUpses(
  { settings, requiredUpses }: PowerPlanView,
  upses: readonly UpsStatus[],
): string | null {
  const keys = [settings.ups, ...(settings.otherUpses ?? [])]
  const names = upses.filter(({ key }) => keys.includes(key)).map(({ name }) => name)
  return names.length > 1 ? `${names.join(', ')} (the cluster needs ${requiredUpses})` : (names[0] ?? null)
}

export function PowerPlanPanel({ cluster, plan, readiness }: Props) {
  const isAdmin = useHasRole('admin')
  const upses = useUpsList().data?.items.filter((ups) => ups.cluster === cluster.key) ?? []
  const [isEditing, setEditing] = useState(false)
  const canEdit = isAdmin && readiness !== undefined && upses.length > 0

  return (
    <Panel
      title="Power plan"
      actions={
        canEdit && (
          <button type="button" className="btn" onClick={() => setEditing(true)}>
            {plan ? 'Edit plan…' : 'Set up plan…'}
          </button>
        )
      }
    >
      {plan ? (
        <CurrentPlan cluster={cluster} plan={plan} upses={upses} readiness={readiness} />
      ) : (
        <p className="dim">
          No power plan. A plan shuts down the cluster in a power cut, and starts it again afterwards.
          {upses.length === 0 && ' It needs a UPS that powers this cluster.'}
        </p>
      )}
      {isEditing && readiness && (
        <PowerPlanDialog
          cluster={cluster.key}
          name={cluster.header.name}
          plan={plan}
          upses={upses}
          readiness={readiness}
          onClose={() => setEditing(false)}
        />
      )}
    </Panel>
  )
}

interface CurrentPlanProps {
  readonly cluster: Cluster
  readonly plan: PowerPlanView
  readonly upses: readonly UpsStatus[]
  readonly readiness: PowerReadiness | undefined
}

function CurrentPlan({ cluster, plan, upses, readiness }: CurrentPlanProps) {
  const { settings } = plan
  const isAdmin = useHasRole('admin')
  const queryClient = useQueryClient()
  const [isDeleting, setDeleting] = useState(false)
  const [isArming, setArming] = useState(false)
  const refresh = () => queryClient.invalidateQueries({ queryKey: ['power', cluster.key], exact: true })
  const disarm = useMutation({
    mutationFn: () => setPlanMode(cluster.key, 'reportOnly'),
    onSuccess: refresh,
  })
  const isArmed = plan.mode === 'armed'

  return (
    <div className="stack">
      {plan.refusal && (
        <Notice banner tone="bad" title="The power plan cannot run">
          <p>{plan.refusal}</p>
        </Notice>
      )}
      <p role="status">
        <Badge tone={isArmed && !plan.refusal ? 'ok' : 'warn'}>{isArmed ? 'Armed' : 'Report only'}</Badge>{' '}
        {plan.status}
        {!isArmed && ' The plan shuts nothing down until it is armed.'}
      </p>
      <DescriptionList
        rows={[
          ['UPS', describeUpses(plan, upses)],
          ['Early stop', describeEarlyStop(settings, cluster)],
          ['Shutdown', describeShutdown(settings)],
          [
            'Start',
            `After ${formatMinutes(settings.startAfterMinutes)} of stable power, at ${settings.startChargePercent}% charge`,
          ],
          ['Approved', `By ${plan.approvedBy}, ${formatTimestamp(plan.createdAt)}`],
        ]}
      />
      <ErrorMessage error={disarm.error} />
      {isAdmin && (
        <div className="inline">
          <button
            type="button"
            className={isArmed ? 'btn' : 'btn btn-strong'}
            disabled={disarm.isPending}
            onClick={() => (isArmed ? disarm.mutate() : setArming(true))}
          >
            {isArmed ? 'Switch to report only' : 'Arm plan…'}
          </button>
          <button type="button" className="btn" onClick={() => setDeleting(true)}>
            Delete plan…
          </button>
        </div>
      )}
      {isArming && (
        <ArmPlanDialog cluster={cluster} plan={plan} readiness={readiness} onClose={() => setArming(false)} />
      )}
      {isDeleting && (
        <RemoveDialog
          title={`Delete the power plan of ${cluster.header.name}?`}
          confirmLabel="Delete plan"
          remove={() => deletePlan(cluster.key)}
          onDone={() => void refresh()}
          onClose={() => setDeleting(false)}
        >
          <p>Jarvis will no longer shut down or start the cluster by itself.</p>
        </RemoveDialog>
      )}
    </div>
  )
}
