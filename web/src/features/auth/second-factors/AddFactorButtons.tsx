import { useState } from 'react'
import type { RecoveryCodesResponse } from '../../../contract/rest.gen.ts'
import { isSsoSession } from '../../../lib/auth/tokens.ts'
import { AddPasskeyDialog } from './AddPasskeyDialog.tsx'
import { AddTotpDialog } from './AddTotpDialog.tsx'
import { getPasskeyProblem } from './passkeys.ts'
import { RecoveryCodesDialog } from './RecoveryCodesDialog.tsx'

interface Props {
  readonly hasTotp?: boolean
  /** Called after the user has seen the recovery codes, if there are new ones. */
  readonly onDone: () => void
}

export function AddFactorButtons({ hasTotp = false, onDone }: Props) {
  const [dialog, setDialog] = useState<'passkey' | 'totp' | null>(null)
  const [codes, setCodes] = useState<readonly string[] | null>(null)
  const passkeyProblem = getPasskeyProblem()
  const close = () => setDialog(null)
  const finish = () => {
    setCodes(null)
    onDone()
  }
  const onAdded = ({ recoveryCodes }: RecoveryCodesResponse) => {
    close()
    if (recoveryCodes.length > 0) {
      setCodes(recoveryCodes)
    } else {
      finish()
    }
  }
  return (
    <>
      <div className="inline">
        <button
          type="button"
          className="btn"
          disabled={passkeyProblem !== null}
          onClick={() => setDialog('passkey')}
        >
          Add passkey
        </button>
        {!isSsoSession() && (
          <button type="button" className="btn" onClick={() => setDialog('totp')}>
            {hasTotp ? 'Replace authenticator app' : 'Add authenticator app'}
          </button>
        )}
      </div>
      {passkeyProblem && <p className="dim">{passkeyProblem}</p>}
      {dialog === 'passkey' && <AddPasskeyDialog onAdded={onAdded} onClose={close} />}
      {dialog === 'totp' && <AddTotpDialog onAdded={onAdded} onClose={close} />}
      {codes && <RecoveryCodesDialog codes={codes} onClose={finish} />}
    </>
  )
}
