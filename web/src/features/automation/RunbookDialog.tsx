import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Form } from '../../components/forms/Form.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { RunbookPlan } from '../../contract/rest.gen.ts'
import { getApproval } from '../actions/api.ts'
import { PlanDetails } from '../actions/PlanDetails.tsx'
import { openApprovalDialog } from '../actions/store.ts'
import { dryRunRunbook, runRunbook } from '../problems/api.ts'
import { EvidenceList } from '../problems/EvidenceList.tsx'
import { TargetSelect } from '../problems/TargetSelect.tsx'
import { formatRunbookName } from './runbookDisplay.ts'

interface Props {
  readonly cluster: string
  readonly name: string
  readonly onClose: () => void
}

/** Previews a runbook on a target, then runs it on request. */
export function RunbookDialog({ cluster, name, onClose }: Props) {
  const [target, setTarget] = useState('')
  const run = useMutation({
    mutationFn: async () => {
      const { approvalId, reason: message } = await runRunbook(name, cluster, target)
      if (approvalId !== null) {
        openApprovalDialog(await getApproval(approvalId))
        onClose()
      }
      return message
    },
  })
  const showPreview = target !== '' && !run.isSuccess
  const preview = useQuery({
    queryKey: ['runbookPlan', cluster, name, target],
    queryFn: () => dryRunRunbook(name, cluster, target),
    enabled: showPreview,
    gcTime: 0,
    refetchOnWindowFocus: false,
  })
  return (
    <TitledDialog title={formatRunbookName(name)} onClose={onClose}>
      <Form
        submitLabel="Run runbook"
        busyLabel="Starting…"
        busy={run.isPending}
        canSubmit={showPreview && preview.data?.hindered === null && preview.data.call !== null}
        error={run.error}
        onSubmit={() => run.mutate()}
        onCancel={onClose}
      >
        <TargetSelect
          cluster={cluster}
          value={target}
          onChange={(selected) => {
            run.reset()
            setTarget(selected)
          }}
        />
        {target === '' && (
          <p className="dim">Select a target to see the plan. The preview changes nothing.</p>
        )}
        {showPreview && (
          <QueryBoundary subject="the plan" query={preview} lines={2}>
            {(plan) => <Preview preview={plan} />}
          </QueryBoundary>
        )}
        {run.isSuccess && <p role="status">{run.data}</p>}
      </Form>
    </TitledDialog>
  )
}

const Preview = ({ preview: { hindered, plan, call, evidence } }: { readonly preview: RunbookPlan }) => (
  <div className="stack" role="status">
    {hindered !== null && <p className="text-warn">Cannot run: {hindered}</p>}
    {plan && <PlanDetails plan={plan} />}
    {!plan && call && <p>{call.description}</p>}
    <EvidenceList items={evidence} />
  </div>
)
