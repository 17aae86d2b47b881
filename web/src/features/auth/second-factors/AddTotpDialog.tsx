import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import type { RecoveryCodesResponse, TotpSetupResponse } from '../../../contract/rest.gen.ts'
import { addTotp, beginTotp } from './api.ts'
import { PasswordDialog } from './PasswordDialog.tsx'
import { QrCode } from './QrCode.tsx'

const TITLE = 'Set up authenticator app'

interface Props {
  readonly onAdded: (response: RecoveryCodesResponse) => void
  readonly onClose: () => void
}

export function AddTotpDialog({ onAdded, onClose }: Props) {
  const [setup, setSetup] = useState<TotpSetupResponse | null>(null)
  const [code, setCode] = useState('')
  const add = useMutation({
    mutationFn: (challengeId: string) => addTotp(challengeId, code),
    onSuccess: (response) => onAdded(response),
  })
  if (!setup) {
    return (
      <PasswordDialog
        title={TITLE}
        submitLabel="Show QR code"
        onSubmit={async (password) => setSetup(await beginTotp(password))}
        onClose={onClose}
      />
    )
  }
  return (
    <TitledDialog title={TITLE} onClose={onClose}>
      <Form
        submitLabel="Verify code"
        busyLabel="Verifying…"
        busy={add.isPending}
        error={add.error}
        onSubmit={() => add.mutate(setup.challengeId)}
        onCancel={onClose}
      >
        <p>Scan the QR code with your authenticator app, or enter the setup key.</p>
        <QrCode text={setup.qrText} label="QR code for the authenticator app" />
        <Field label="Setup key" className="mono" value={setup.secret} readOnly />
        <Field
          label="Six-digit code"
          inputMode="numeric"
          autoComplete="one-time-code"
          autoFocus
          maxLength={16}
          value={code}
          onChange={(event) => setCode(event.target.value)}
          required
        />
      </Form>
    </TitledDialog>
  )
}
