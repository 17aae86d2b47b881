import { TriangleAlert } from 'lucide-react'
import { showBrowserNotification } from '../../lib/browser/browserNotifications.ts'
import { dismissNotice, showNotice } from '../../lib/noticeStore.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { openApprovalDialog, useToolRunStore } from '../actions/store.ts'
import { formatRequester } from '../safety/formatActor.ts'
import { type ApprovalView, useGateStore } from '../safety/store.ts'

const getNoticeId = (approvalId: string) => `approval ${approvalId}`

function showApproval(approval: ApprovalView): void {
  const id = getNoticeId(approval.id)
  const title = `Approval needed: ${approval.plan.summary}`
  const description = formatRequester(approval)
  showNotice({
    id,
    title,
    description,
    icon: <TriangleAlert size={16} className="text-warn" />,
    action: { label: 'Review', onClick: () => openApprovalDialog(approval) },
  })
  showBrowserNotification(title, description, id, buildPath('approvals', approval.id))
}

/** The user's own request is in its dialog, or has an entry in the tray. */
function isOnScreen({ id }: ApprovalView): boolean {
  const { dialog, runs, ownApprovalId } = useToolRunStore.getState()
  return (
    id === ownApprovalId ||
    (dialog?.kind === 'approval' && dialog.approval.id === id) ||
    [...runs.values()].some(({ approvalId }) => approvalId === id)
  )
}

/** Returns the ids of the pending approvals. */
function syncNotices(knownIds: ReadonlySet<string>): ReadonlySet<string> {
  const pending = useGateStore.getState().pendingApprovals ?? []
  const needingNotice = pending.filter((approval) => !isOnScreen(approval))
  for (const id of knownIds) {
    if (!needingNotice.some((approval) => approval.id === id)) {
      dismissNotice(getNoticeId(id))
    }
  }
  needingNotice.filter(({ id }) => !knownIds.has(id)).forEach(showApproval)
  return new Set(pending.map(({ id }) => id))
}

/** Shows a notice for each approval while it is pending. Returns the unsubscribe function. */
export function subscribeApprovalNotices(): () => void {
  let knownIds: ReadonlySet<string> = new Set()
  const sync = () => {
    knownIds = syncNotices(knownIds)
  }
  sync()
  const unsubscribeRuns = useToolRunStore.subscribe(sync)
  const unsubscribeGate = useGateStore.subscribe(sync)
  return () => {
    unsubscribeRuns()
    unsubscribeGate()
  }
}
