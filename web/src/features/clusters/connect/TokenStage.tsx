import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { testClusterConnection } from '../api.ts'
import {
  applyTestResult,
  extractToken,
  isCertificateTrusted,
  isCompleteToken,
  type StageProps,
  toConnectionRequest,
} from './connectionDraft.ts'
import { TokenCommands } from './TokenCommands.tsx'

export function TokenStage({ draft, change, onNext, onBack }: StageProps) {
  const test = useMutation({
    mutationFn: (token: string) => testClusterConnection(toConnectionRequest({ ...draft, token })),
    onSuccess: (result) => {
      change(applyTestResult(draft, result))
      onNext()
    },
  })
  const busy = test.isPending
  const [incomplete, setIncomplete] = useState(false)
  function submit() {
    const token = extractToken(draft.token, draft.probe?.tokenSetup.tokenId)
    change({ token })
    if (!isCompleteToken(token)) {
      return setIncomplete(true)
    }
    if (!isCertificateTrusted(draft)) {
      return onBack?.()
    }
    test.mutate(token)
  }
  return (
    <Form
      wide
      submitLabel="Test connection"
      busyLabel="Testing…"
      busy={busy}
      error={test.error}
      onSubmit={submit}
      onBack={onBack}
    >
      <TokenCommands draft={draft} change={change} disabled={busy} />
      <Field
        label="API token"
        type="password"
        value={draft.token}
        onChange={(event) => {
          setIncomplete(false)
          change({ token: event.target.value })
        }}
        onPaste={(event) => {
          event.preventDefault()
          if (busy) {
            return
          }
          setIncomplete(false)
          change({ token: extractToken(event.clipboardData.getData('text')) })
        }}
        placeholder={`${draft.probe?.tokenSetup.tokenId}=xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx`}
        className="mono"
        hint="The second command prints the secret once. You can paste the whole table."
        error={incomplete ? 'Enter the token as USER@REALM!NAME=SECRET, where the secret is a UUID.' : null}
        autoComplete="off"
        spellCheck={false}
        readOnly={busy}
        required
      />
    </Form>
  )
}
