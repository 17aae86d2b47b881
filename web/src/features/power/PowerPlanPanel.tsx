import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { DescriptionList } from '../../components/layout/DescriptionList.tsx'
import { Details } from '../../components/layout/Details.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { RemoveDialog } from '../../components/overlays/RemoveDialog.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { Stages } from '../../components/status/Stages.tsx'
import type { PowerPlanView, PowerReadiness, UpsStatus } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { useHasRole } from '../auth/store.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { useUpsList } from '../ups/api.ts'
import { ArmPlanDialog } from './ArmPlanDialog.tsx'
import { deletePlan, setPlanMode } from './api.ts'
import { PowerPlanDialog } from './PowerPlanDialog.tsx'
import { getPlanStages, listEarlyGuests, usesUps } from './planTimeline.ts'
import { getSubject } from './powerText.ts'

interface Props {
  readonly cluster: Cluster
  readonly plan: PowerPlanView | null
  readonly readiness: PowerReadiness | undefined
}

function describeUpses(plan: PowerPlanView, upses: readonly UpsStatus[]): string | null {
  const names = upses.filter((ups) => usesUps(plan, ups)).map(({ name }) => name)
  return names.length > 1 ? `${names.join(', ')} (${plan.requiredUpses} required)` : (names[0] ?? null)
}

export function PowerPlanPanel({ cluster, plan, readiness }: Props) {
  const isAdmin = useHasRole('admin')
  const upses = useUpsList().data?.items.filter((ups) => ups.cluster === cluster.key) ?? []
  const [isEditing, setEditing] = useState(false)
  const canEdit = isAdmin && readiness !== undefined && upses.length > 0

  const edit = () => setEditing(true)
  if (!plan && upses.length === 0) {
    return null
  }

  return (
    <Panel
      title="Power plan"
      actions={
        plan &&
        canEdit && (
          <button type="button" className="btn" onClick={edit}>
            Edit plan…
          </button>
        )
      }
    >
      {plan ? (
        <CurrentPlan cluster={cluster} plan={plan} upses={upses} readiness={readiness} />
      ) : (
        <EmptyState
          title="No power plan"
          action={
            canEdit && (
              <button type="button" className="btn btn-strong" onClick={edit}>
                Set up plan…
              </button>
            )
          }
        >
          A plan shuts down {getSubject(cluster)} in a power cut, and starts it again.
        </EmptyState>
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
      <Stages label="In a power cut" stages={getPlanStages(plan, cluster)} />
      <ErrorMessage error={disarm.error} />
      {isAdmin && !isArmed && (
        <div className="inline">
          <button type="button" className="btn btn-strong" onClick={() => setArming(true)}>
            Arm plan…
          </button>
        </div>
      )}
      <Details>
        <DescriptionList
          rows={[
            ['UPS', describeUpses(plan, upses)],
            ['Early stop', listEarlyGuests(plan, cluster).join(', ') || 'None'],
            ['Approved', `By ${plan.approvedBy}, ${formatTimestamp(plan.createdAt)}`],
          ]}
        />
        {isAdmin && (
          <div className="inline">
            {isArmed && (
              <button
                type="button"
                className="btn"
                disabled={disarm.isPending}
                onClick={() => disarm.mutate()}
              >
                Switch to report only
              </button>
            )}
            <button type="button" className="btn" onClick={() => setDeleting(true)}>
              Delete plan…
            </button>
          </div>
        )}
      </Details>
      {isArming && (
        <ArmPlanDialog cluster={cluster} plan={plan} readiness={readiness} onClose={() => setArming(false)} />
      )}
      {isDeleting && (
        <RemoveDialog
          title={`Delete the power plan of ${getSubject(cluster)}?`}
          confirmLabel="Delete plan"
          remove={() => deletePlan(cluster.key)}
          onDone={() => void refresh()}
          onClose={() => setDeleting(false)}
        >
          <p>Jarvis will no longer shut down or start {getSubject(cluster)} by itself.</p>
        </RemoveDialog>
      )}
    </div>
  )
}
