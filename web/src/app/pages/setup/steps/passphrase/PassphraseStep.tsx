import { useQuery } from '@tanstack/react-query'
import { QueryBoundary } from '../../../../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../../../../components/status/StatusIcon.tsx'
import { getPassphraseStatus } from '../../../../../features/safety/api.ts'
import { PassphraseForm } from '../../../../../features/safety/settings/PassphraseForm.tsx'
import type { StepProps } from '../../step.ts'

/** Optionally sets the approval passphrase. */
export default function PassphraseStep({ onDone, onBack }: StepProps) {
  const query = useQuery({ queryKey: ['passphrase'], queryFn: getPassphraseStatus })
  return (
    <QueryBoundary subject="the passphrase status" query={query} lines={3}>
      {(status) => (
        <div className="stack">
          {status.set ? (
            <p>
              <StatusIcon shape="disc" tone="good" /> A passphrase is set. You can change it here or under
              Settings → Safety.
            </p>
          ) : (
            <p>Required for updates, node reboots, shell commands and deleting guests.</p>
          )}
          <PassphraseForm
            isSet={status.set}
            onSaved={() => {
              void query.refetch()
              onDone()
            }}
            onBack={onBack}
            extraActions={
              <button type="button" className="btn" onClick={onDone}>
                {status.set ? 'Keep current' : 'Skip passphrase'}
              </button>
            }
          />
        </div>
      )}
    </QueryBoundary>
  )
}
