import type { ShownPlan } from '../../contract/rest.gen.ts'
import { runConfirmedTool } from './runTool.ts'
import { formatCount } from '../../lib/format.ts'
import { setActionDialog, useToolRunStore, type ToolRequest } from './store.ts'
import { useClusterStore } from '../clusters/store.ts'
import { useKillSwitchActive } from '../approvals/store.ts'
import { TitledDialog } from '../../components/TitledDialog.tsx'
import { BreakGlassDialog } from '../approvals/BreakGlassDialog.tsx'
import { ApprovalDialog } from '../approvals/ApprovalDialog.tsx'
import { ActionButtons } from './ActionButtons.tsx'
import { getBulkActions, getGuestPowerActions } from './resourceActions.ts'
import { PlanDetails } from './PlanDetails.tsx'
import './actions.css'

/** As many as the server takes in one call. */
const MOST = 100

/** What has to be answered before something is done, over the page. */
export default function ActionDialogHost() {
  const question = useToolRunStore((acts) => acts.dialog)
  if (!question) {
    return null
  }
  if (question.kind === 'guests') {
    return <Choosing {...question} />
  }
  if (question.kind === 'wish') {
    return <Confirming {...question} />
  }
  if (question.kind === 'glass') {
    return <BreakGlassDialog onClose={() => setActionDialog(null)} />
  }
  return <ApprovalDialog key={question.approval.id} approval={question.approval} onClose={() => setActionDialog(null)} />
}

/** What can be done to one guest, or to several at once. */
function Choosing({ cluster, vmids }: { cluster: string; vmids: readonly number[] }) {
  const [first = 0] = vmids
  const guest = useClusterStore(({ clusters: all }) => all[cluster]?.guests.get(first) ?? null)
  const one = vmids.length === 1 && guest !== null
  const whose = one ? guest.name : formatCount(vmids.length, 'guest')
  const offers = one ? getGuestPowerActions(cluster, guest) : getBulkActions(cluster, whose, { names: vmids })
  return (
    <TitledDialog title={whose} onClose={() => setActionDialog(null)}>
      {vmids.length > MOST ? (
        <p>{MOST} guests are the most at once; narrow the list.</p>
      ) : offers.length === 0 ? (
        <p>Nothing can be done to it as it is now.</p>
      ) : (
        <ActionButtons label={`What can be done to ${whose}`} actions={offers} onSelect={() => setActionDialog(null)} />
      )}
    </TitledDialog>
  )
}

function Confirming({ wish, plan, seen }: { wish: ToolRequest; plan: ShownPlan; seen: string | null }) {
  const killed = useKillSwitchActive()
  return (
    <TitledDialog title={`${wish.title}?`} onClose={() => setActionDialog(null)}>
      <PlanDetails plan={plan} />
      {killed && (
        <p className="entry-problem" role="alert">
          The kill switch is on: nothing may be changed.
        </p>
      )}
      <div className="ask-buttons">
        <button type="button" className="btn" onClick={() => setActionDialog(null)}>
          Cancel
        </button>
        <button
          type="button"
          className="btn btn-danger"
          disabled={killed}
          onClick={() => void runConfirmedTool(wish, seen)}
        >
          {plan.tier === 'orange' ? 'Go on to the keyword' : 'Do it'}
        </button>
      </div>
    </TitledDialog>
  )
}
