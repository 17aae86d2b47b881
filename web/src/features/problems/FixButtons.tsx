import { useMutation } from '@tanstack/react-query'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { Problem } from '../../contract/rest.gen.ts'
import { getApproval } from '../actions/api.ts'
import { OfferButton } from '../actions/fixes/OfferButton.tsx'
import { openApprovalDialog } from '../actions/store.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import { planFix } from './api.ts'
import { getOwnCluster } from './problemDisplay.ts'

interface Props {
  readonly problem: Problem
  /** A list shows the first button in the row, and the others under Details. Default: all. */
  readonly only?: 'first' | 'others'
}

/** The fix that awaits approval, and the actions that a user can run instead. */
export function FixButtons({ problem: { cluster, incidentId, fix }, only }: Props) {
  const isOperator = useHasRole('operator')
  const isScoped = useIsScopedUser()
  if (!isOperator || cluster === null || fix.state === 'running' || fix.state === 'verifying') {
    return null
  }
  const canReview = fix.state === 'proposed' && incidentId !== null && !isScoped
  const buttons = [
    ...(canReview ? [<ReviewFixButton key="review" incidentId={incidentId} />] : []),
    ...fix.offers.map((offer) => (
      <OfferButton
        key={`${offer.tool} ${offer.arguments}`}
        cluster={getOwnCluster({ cluster })}
        offer={offer}
      />
    )),
  ]
  return only === 'first' ? buttons.slice(0, 1) : buttons.slice(only === 'others' ? 1 : 0)
}

/** Plans the proposed fix on the current state and opens the approval dialog. */
export function ReviewFixButton({ incidentId }: { readonly incidentId: string }) {
  const review = useMutation({
    mutationFn: async () => openApprovalDialog(await getApproval((await planFix(incidentId)).approvalId)),
  })
  return (
    <>
      <button
        type="button"
        className="btn btn-strong"
        disabled={review.isPending}
        onClick={() => review.mutate()}
      >
        {review.isPending ? 'Planning…' : 'Review fix'}
      </button>
      <ErrorMessage error={review.error} />
    </>
  )
}
