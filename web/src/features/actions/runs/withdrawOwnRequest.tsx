import { TriangleAlert } from 'lucide-react'
import { describeError } from '../../../lib/api/errors.ts'
import { getSessionEpoch } from '../../../lib/auth/sessionEpoch.ts'
import { showNotice } from '../../../lib/noticeStore.ts'
import { withdrawApproval } from '../api.ts'

/** Withdraws a dialog's approval request, and shows a notice if the request may still be pending. */
export function withdrawOwnRequest(id: string): void {
  const epoch = getSessionEpoch()
  withdrawApproval(id).catch((error: unknown) => {
    const { code, status, message } = describeError(error)
    const isNoLongerPending = code === 'DENY_REPLAY'
    if (isNoLongerPending || status === 401 || getSessionEpoch() !== epoch) {
      return
    }
    showNotice({
      id: `withdraw ${id}`,
      title: 'Could not withdraw the approval request',
      description: `It stays under Approvals until it expires. ${message}`,
      icon: <TriangleAlert size={16} className="text-warn" />,
      action: { label: 'Try again', onClick: () => withdrawOwnRequest(id) },
    })
  })
}
