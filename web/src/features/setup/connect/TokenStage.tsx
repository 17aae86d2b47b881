import { useState } from 'react'
import { testClusterConnection } from '../../clusters/api.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { Field } from '../../../components/Field.tsx'
import { Form } from '../../../components/Form.tsx'
import { toConnectionRequest, isCertificateTrusted, extractToken, type StageProps, applyTestResult, isCompleteToken } from './connectionDraft.ts'
import { TokenCommands } from './TokenCommands.tsx'

export function TokenStage({ draft, change, onNext, onBack }: StageProps) {
  const { busy, refusal, run } = useOrder()
  const [half, setHalf] = useState(false)
  async function submit() {
    const token = extractToken(draft.token, draft.probe?.tokenSetup.tokenId)
    change({ token })
    if (!isCompleteToken(token)) {
      return setHalf(true)
    }
    if (!isCertificateTrusted(draft)) {
      return onBack?.()
    }
    await run(async () => {
      change(applyTestResult(draft, await testClusterConnection(toConnectionRequest({ ...draft, token }))))
      onNext()
    })
  }
  return (
    <Form
      wide
      submitLabel="Test it"
      busyLabel="Testing…"
      busy={busy}
      error={refusal}
      onSubmit={submit}
      onBack={onBack}
    >
      <TokenCommands draft={draft} change={change} disabled={busy} />
      <Field
        label="API token"
        type="password"
        value={draft.token}
        onChange={(event) => {
          setHalf(false)
          change({ token: event.target.value })
        }}
        onPaste={(event) => {
          event.preventDefault()
          if (busy) {
            return
          }
          setHalf(false)
          change({ token: extractToken(event.clipboardData.getData('text')) })
        }}
        placeholder={`${draft.probe?.tokenSetup.tokenId}=xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx`}
        className="mono-field"
        hint="The second command prints the secret once. You can paste the whole table."
        error={half ? 'A token reads USER@REALM!NAME=SECRET, and the secret is a UUID.' : null}
        autoComplete="off"
        spellCheck={false}
        readOnly={busy}
        required
      />
    </Form>
  )
}
