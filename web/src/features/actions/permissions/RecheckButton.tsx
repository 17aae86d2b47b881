import { useMutation, useQueryClient } from '@tanstack/react-query'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { DeniedAction } from '../../../contract/rest.gen.ts'
import { isScopeDenial, recheckDenials } from './useDeniedActions.ts'

interface Props {
  readonly denials: readonly DeniedAction[]
  /** Receives the denials that still hold. */
  readonly onChecked?: (denials: readonly DeniedAction[]) => void
}

/** Checks the token's privileges after the user has run the commands that grant them. */
export function RecheckButton({ denials, onChecked }: Props) {
  const queryClient = useQueryClient()
  const check = useMutation({
    mutationFn: () => recheckDenials(queryClient, denials),
    onSuccess: (remaining) => onChecked?.(remaining),
  })
  if (denials.every(isScopeDenial)) {
    return null
  }
  return (
    <>
      <ErrorMessage error={check.error} />
      <div className="inline">
        <button type="button" className="btn btn-small" onClick={() => check.isPending || check.mutate()}>
          {check.isPending ? 'Checking…' : 'Check again'}
        </button>
        <span className="dim" role="status">
          {check.data?.length ? 'Still missing.' : null}
        </span>
      </div>
    </>
  )
}
