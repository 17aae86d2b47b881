import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { confirmRecoveryKey, recoveryKeyQuery, revealRecoveryKey } from './api.ts'

/** Shows the recovery key on request, and records that the administrator has stored it. */
export function RecoveryKeyForm({ onStored }: { readonly onStored?: () => void }) {
  const client = useQueryClient()
  const status = useQuery(recoveryKeyQuery)
  // The key must not stay in the cache after the form is closed.
  const reveal = useMutation({ mutationFn: () => revealRecoveryKey(), gcTime: 0 })
  const confirm = useMutation({
    mutationFn: (id: string) => confirmRecoveryKey(id),
    onSuccess: (saved) => {
      client.setQueryData(recoveryKeyQuery.queryKey, saved)
      reveal.reset()
      onStored?.()
    },
  })
  const shown = reveal.data
  return (
    <div className="stack">
      <p>To restore a backup of Jarvis on another machine, you need its recovery key.</p>
      {shown ? (
        <>
          <CommandSnippet commands={[shown.key]} />
          <p>Store the key (ID {shown.id}) outside this cluster and apart from the backups.</p>
          <div className="inline">
            <button
              type="button"
              className="btn btn-strong"
              disabled={confirm.isPending}
              onClick={() => confirm.mutate(shown.id)}
            >
              I have stored the key
            </button>
          </div>
        </>
      ) : (
        <>
          {status.data?.stored && (
            <p>
              <StatusIcon shape="disc" tone="good" /> An administrator has stored the key (ID {status.data.id}
              ).
            </p>
          )}
          <div className="inline">
            <button
              type="button"
              className={status.data?.stored ? 'btn' : 'btn btn-strong'}
              disabled={reveal.isPending}
              onClick={() => reveal.mutate()}
            >
              Show recovery key
            </button>
          </div>
        </>
      )}
      <ErrorMessage error={reveal.error ?? confirm.error} />
    </div>
  )
}
