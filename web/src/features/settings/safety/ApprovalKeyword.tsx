import { useState } from 'react'
import { getKeywordStatus, updateKeyword } from './api.ts'
import type { KeywordView } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { formatTime } from '../../../lib/format.ts'
import { KeywordForm } from './KeywordForm.tsx'
import { useHasRole } from '../../auth/store.ts'
import { TitledDialog } from '../../../components/TitledDialog.tsx'
import { Form } from '../../../components/Form.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { isPasswordError, CurrentPasswordField } from '../../../components/CurrentPasswordField.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'

/** The word for ORANGE calls: whether there is one, and for administrators another. */
export function ApprovalKeyword() {
  const asked = useAnswer('keyword', getKeywordStatus)
  const admin = useHasRole('admin')
  const [changed, setChanged] = useState<string | null>(null)
  const [leaving, setLeaving] = useState(false)
  const done = (words: string) => {
    setChanged(words)
    setLeaving(false)
    asked.reload()
  }
  return (
    <QueryBoundary subject="the keyword" query={asked} lines={2}>
      {(now) => (
        <>
          <State now={now} />
          {admin && (
            <KeywordForm
              key={String(now.set)}
              action={now.set ? 'Set another one' : 'Set the keyword'}
              onSet={() => done('The new keyword holds from now on.')}
              other={
                now.set && (
                  <button type="button" className="btn btn-danger" onClick={() => setLeaving(true)}>
                    Take it away
                  </button>
                )
              }
            />
          )}
          {changed && (
            <p role="status">
              <StatusIcon shape="disc" tone="good" /> {changed}
            </p>
          )}
          {!admin && !now.set && <p className="dim">An administrator sets it.</p>}
          {leaving && (
            <Leaving onClose={() => setLeaving(false)} onDone={() => done('There is no keyword any more.')} />
          )}
        </>
      )}
    </QueryBoundary>
  )
}

const State = ({ now: { set, lockedUntil } }: { now: KeywordView }) => (
  <>
    <p>
      <StatusIcon shape={set ? 'disc' : 'ring'} tone={set ? 'good' : 'warn'} />{' '}
      {set ? (
        <>
          <b>It is set.</b> Whoever approves an ORANGE call, such as a free command on a host, types it for
          that one call.
        </>
      ) : (
        <>
          <b>Not set.</b> ORANGE calls, such as a free command on a host, are refused until there is one.
          Everything else works without.
        </>
      )}
    </p>
    {lockedUntil !== null && (
      <p>
        <StatusIcon shape="triangle" tone="warn" /> No word is taken until {formatTime(lockedUntil)}: too many wrong ones
        were typed. Setting another one ends that.
      </p>
    )}
  </>
)

function Leaving({ onClose, onDone }: { onClose: () => void; onDone: () => void }) {
  const { busy, refusal, run } = useOrder()
  const [password, setPassword] = useState('')
  const send = () =>
    run(async () => {
      await updateKeyword(password, null)
      onDone()
    })
  return (
    <TitledDialog title="Take the keyword away?" onClose={onClose}>
      <Form
        submitLabel="Take it away"
        busyLabel="Working…"
        busy={busy}
        error={isPasswordError(refusal) ? null : refusal}
        onSubmit={send}
        onCancel={onClose}
      >
        <p>ORANGE calls are refused from then on, those that wait included, until another one is set.</p>
        <CurrentPasswordField value={password} onChange={setPassword} error={refusal} />
      </Form>
    </TitledDialog>
  )
}
