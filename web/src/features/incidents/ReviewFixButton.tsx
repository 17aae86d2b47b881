import { useMutation, useQueryClient } from '@tanstack/react-query'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import { reviewFix } from './useOpenIncidents.ts'

export function ReviewFixButton({ incidentId }: { readonly incidentId: string }) {
  const isOperator = useHasRole('operator')
  const isScoped = useIsScopedUser()
  const client = useQueryClient()
  const review = useMutation({
    mutationFn: () => reviewFix(incidentId),
    onSuccess: () => client.invalidateQueries({ queryKey: ['incidents'] }),
  })
  if (!isOperator || isScoped) {
    return null
  }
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
