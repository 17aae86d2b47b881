import { useMutation, useQueryClient } from '@tanstack/react-query'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import type { Incident } from '../../contract/rest.gen.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import { reviewFix } from './useOpenIncidents.ts'

export function ReviewFixButton({ incident: { id, state } }: { readonly incident: Incident }) {
  const isOperator = useHasRole('operator')
  const isScoped = useIsScopedUser()
  const client = useQueryClient()
  const review = useMutation({
    mutationFn: () => reviewFix(id),
    onSuccess: () => client.invalidateQueries({ queryKey: ['incidents'] }),
  })
  const isApplied = state === 'acting' || state === 'verifying'
  if (!isOperator || isScoped || isApplied) {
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
