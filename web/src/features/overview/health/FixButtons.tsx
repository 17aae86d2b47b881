import { useMutation } from '@tanstack/react-query'
import { Badge } from '../../../components/Badge.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import type { Incident, ProposedCall } from '../../../contract/rest.gen.ts'
import { getApproval } from '../../actions/api.ts'
import { openApprovalDialog } from '../../actions/store.ts'
import { useHasRole } from '../../auth/store.ts'
import { planFix } from '../../incidents/api.ts'
import { ProposedFixButton } from '../../incidents/ProposedFixButton.tsx'

const MAX_OFFERS = 2

/** The fix that awaits approval, otherwise the suggested fixes. */
export function FixButtons({ incident }: { readonly incident: Incident }) {
  const isOperator = useHasRole('operator')
  const { id, cluster, state, proposal, offers } = incident
  if (state === 'acting' || state === 'verifying') {
    return <Badge tone="info">{state === 'acting' ? 'Fixing…' : 'Verifying the fix…'}</Badge>
  }
  if (!isOperator) {
    return null
  }
  if (state === 'proposed' && proposal) {
    return <ApproveFixButton incidentId={id} fix={proposal} />
  }
  return offers
    .slice(0, MAX_OFFERS)
    .map((offer) => <ProposedFixButton key={offer.tool + offer.arguments} cluster={cluster} offer={offer} />)
}

function ApproveFixButton({ incidentId, fix }: { readonly incidentId: string; readonly fix: ProposedCall }) {
  const review = useMutation({
    mutationFn: async () => getApproval((await planFix(incidentId)).approvalId),
    onSuccess: (approval) => openApprovalDialog(approval),
  })
  return (
    <>
      <button
        type="button"
        className="btn btn-strong"
        disabled={review.isPending}
        onClick={() => review.mutate()}
      >
        {fix.inWords.replace(/[.?]$/, '')}…
      </button>
      <ErrorMessage error={review.error} />
    </>
  )
}
