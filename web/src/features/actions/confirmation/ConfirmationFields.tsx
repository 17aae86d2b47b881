import { Users } from 'lucide-react'
import { PasskeyButton } from '../../auth/second-factors/PasskeyApproval.tsx'
import { ActionError } from '../ActionError.tsx'
import { PlanChangeNotice } from '../PlanChangeNotice.tsx'
import { MissingPassphrase } from './MissingPassphrase.tsx'
import { PassphraseField } from './PassphraseField.tsx'
import { SecretField } from './SecretField.tsx'
import type { ConfirmationModel } from './useConfirmation.ts'
import '../plan.css'

interface Props {
  readonly confirmation: ConfirmationModel
  /** Something other than the passphrase prevents the submission. */
  readonly disabled: boolean
  readonly takesFocus?: boolean
}

/** What the gate requires for a call besides the click: a secret, the passphrase, a second user, or a second look. */
export function ConfirmationFields({ confirmation, disabled, takesFocus = false }: Props) {
  const { passphrase, setPassphrase, secretRequest, secret, setSecret, submit } = confirmation
  const lacksSecret = secretRequest !== null && secret === ''
  return (
    <>
      {confirmation.isChanged && (
        <PlanChangeNotice text="The plan has changed, so nothing has run. Review it and confirm again." />
      )}
      {confirmation.needsSecondUser && (
        <div className="plan-requirement">
          <Users size={15} />
          <p>A second user must approve this action.</p>
        </div>
      )}
      {secretRequest && <SecretField request={secretRequest} value={secret} onChange={setSecret} />}
      {confirmation.isPassphraseMissing && <MissingPassphrase onSet={setPassphrase} />}
      {confirmation.asksForPassphrase && (
        <>
          <PassphraseField
            value={passphrase}
            takesFocus={takesFocus && !secretRequest}
            onChange={setPassphrase}
          />
          <ActionError error={confirmation.passphraseError} />
          <PasskeyButton
            disabled={disabled || lacksSecret || confirmation.isPending}
            onClick={() => submit('passkey')}
          />
        </>
      )}
    </>
  )
}
