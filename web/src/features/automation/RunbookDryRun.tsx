import { useState } from 'react'
import { getApproval } from '../actions/api.ts'
import { dryRunRunbook, runRunbook } from '../incidents/api.ts'
import type { RunbookPlan, RunbookView } from '../../contract/rest.gen.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { PlanDetails } from '../actions/PlanDetails.tsx'
import { EvidenceList } from '../incidents/EvidenceList.tsx'
import { openApprovalDialog } from '../actions/store.ts'
import { Field } from '../../components/Field.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import '../actions/actions.css'
import '../incidents/incident-controls.css'

const examples: Readonly<Record<string, string>> = {
  'wake-unreachable-node': 'node/pve2',
  'rebalance-hot-node': 'node/pve2',
  'reclaim-storage': 'storage/pve1/local',
}

/** Shows what a runbook would do to something now; then it can be done. */
export function RunbookDryRun({
  cluster,
  runbook: { name },
}: {
  readonly cluster: string
  readonly runbook: RunbookView
}) {
  const { busy, refusal, run } = useOrder()
  const [target, setTarget] = useState('')
  const [plan, setPlan] = useState<RunbookPlan | null>(null)
  const [begun, setBegun] = useState<string | null>(null)
  const look = () =>
    run(async () => {
      setBegun(null)
      setPlan(await dryRunRunbook(name, cluster, target.trim()))
    })
  const go = () =>
    run(async () => {
      const { approvalId, why } = await runRunbook(name, cluster, target.trim())
      setPlan(null)
      if (approvalId === null) {
        setBegun(why)
      } else {
        openApprovalDialog(await getApproval(approvalId))
      }
    })
  return (
    <details className="runbook-try">
      <summary>Try it</summary>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          void look()
        }}
      >
        <Field
          label="On"
          value={target}
          placeholder={examples[name] ?? 'guest/104'}
          hint="node/NAME, guest/NUMBER or storage/ID. Nothing is done yet."
          maxLength={300}
          autoCapitalize="none"
          spellCheck={false}
          required
          onChange={(event) => {
            setTarget(event.target.value)
            setPlan(null)
          }}
        />
        <button type="submit" className="btn" disabled={busy || target.trim() === ''}>
          {busy ? 'Asking…' : 'What would it do?'}
        </button>
      </form>
      <ErrorMessage error={refusal} />
      {begun !== null && <p role="status">{begun}</p>}
      {plan && (
        <div className="runbook-plan" role="status">
          {plan.hindered !== null && <p>Nothing: {plan.hindered}</p>}
          {plan.plan ? <PlanDetails plan={plan.plan} /> : plan.call && <p>{plan.call.inWords}</p>}
          <EvidenceList all={plan.evidence} />
          {plan.hindered === null && plan.call && (
            <button type="button" className="btn btn-strong" disabled={busy} onClick={() => void go()}>
              Do it
            </button>
          )}
        </div>
      )}
    </details>
  )
}
