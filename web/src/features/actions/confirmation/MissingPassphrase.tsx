import { useQueryClient } from '@tanstack/react-query'
import { KeyRound } from 'lucide-react'
import { useState } from 'react'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { useHasRole } from '../../auth/store.ts'
import { PassphraseForm } from '../../safety/settings/PassphraseForm.tsx'

/** Lets an administrator set the passphrase while the action's dialog keeps its values. */
export function MissingPassphrase({ onSet }: { readonly onSet: (passphrase: string) => void }) {
  const isAdmin = useHasRole('admin')
  const queryClient = useQueryClient()
  const [isSetting, setSetting] = useState(false)
  const checkAgain = () => void queryClient.invalidateQueries({ queryKey: ['passphrase'] })
  return (
    <div className="plan-requirement">
      <KeyRound size={15} />
      <p role="alert">No approval passphrase is set.{!isAdmin && ' Ask an administrator to set one.'}</p>
      <button type="button" className="btn btn-small" onClick={isAdmin ? () => setSetting(true) : checkAgain}>
        {isAdmin ? 'Set passphrase…' : 'Check again'}
      </button>
      {isSetting && (
        <TitledDialog title="Set the approval passphrase" onClose={() => setSetting(false)}>
          <PassphraseForm
            isSet={false}
            onCancel={() => setSetting(false)}
            onSaved={(passphrase) => {
              setSetting(false)
              onSet(passphrase)
              checkAgain()
            }}
          />
        </TitledDialog>
      )}
    </div>
  )
}
