import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { CurrentPasswordField, isPasswordError } from '../../../components/forms/CurrentPasswordField.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { PassphraseView } from '../../../contract/rest.gen.ts'
import { formatTime } from '../../../lib/format.ts'
import { useHasRole } from '../../auth/store.ts'
import { getPassphraseStatus, updatePassphrase } from '../api.ts'
import { PassphraseForm } from './PassphraseForm.tsx'

/** The status of the passphrase for ORANGE actions. Administrators can set or remove it. */
export function ApprovalPassphrase() {
  const query = useQuery({ queryKey: ['passphrase'], queryFn: getPassphraseStatus })
  const isAdmin = useHasRole('admin')
  const [successMessage, setSuccessMessage] = useState<string | null>(null)
  const [removing, setRemoving] = useState(false)
  const reportSuccess = (message: string) => {
    setSuccessMessage(message)
    setRemoving(false)
    void query.refetch()
  }
  return (
    <QueryBoundary subject="the passphrase status" query={query} lines={2}>
      {(status) => (
        <>
          <PassphraseStatus status={status} />
          {isAdmin && (
            <PassphraseForm
              key={String(status.set)}
              isSet={status.set}
              onSaved={() => reportSuccess('Passphrase saved.')}
              extraActions={
                status.set && (
                  <button type="button" className="btn btn-danger" onClick={() => setRemoving(true)}>
                    Remove passphrase
                  </button>
                )
              }
            />
          )}
          {successMessage && (
            <p role="status">
              <StatusIcon shape="disc" tone="good" /> {successMessage}
            </p>
          )}
          {!isAdmin && !status.set && <p className="dim">Ask an administrator to set it.</p>}
          {removing && (
            <RemovePassphraseDialog
              onClose={() => setRemoving(false)}
              onDone={() => reportSuccess('Passphrase removed.')}
            />
          )}
        </>
      )}
    </QueryBoundary>
  )
}

const PassphraseStatus = ({ status }: { status: PassphraseView }) => (
  <>
    {status.set ? (
      <p>
        <StatusIcon shape="disc" tone="good" /> <b>A passphrase is set.</b> Users enter it to approve updates,
        node reboots, shell commands and the deletion of guests.
      </p>
    ) : (
      <p>
        <StatusIcon shape="ring" tone="warn" /> <b>No passphrase is set.</b> It is required for updates, node
        reboots, shell commands and deleting guests.
      </p>
    )}
    {status.lockedUntil !== null && (
      <p>
        <StatusIcon shape="triangle" tone="warn" /> Locked until {formatTime(status.lockedUntil)} after too
        many failed attempts. Setting a new passphrase unlocks it.
      </p>
    )}
  </>
)

function RemovePassphraseDialog({ onClose, onDone }: { onClose: () => void; onDone: () => void }) {
  const [password, setPassword] = useState('')
  const remove = useMutation({ mutationFn: () => updatePassphrase(password, null), onSuccess: onDone })
  const error = remove.error
  return (
    <TitledDialog title="Remove the approval passphrase?" onClose={onClose}>
      <Form
        submitLabel="Remove passphrase"
        busyLabel="Removing…"
        danger
        busy={remove.isPending}
        error={isPasswordError(error) ? null : error}
        onSubmit={() => remove.mutate()}
        onCancel={onClose}
      >
        <p>
          Actions that need the passphrase, including pending ones, will be denied until a new one is set.
        </p>
        <CurrentPasswordField value={password} onChange={setPassword} error={error} />
      </Form>
    </TitledDialog>
  )
}
