import { useMutation } from '@tanstack/react-query'
import { CircleCheck } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { Problem } from '../../contract/rest.gen.ts'
import { showNotice } from '../../lib/noticeStore.ts'
import { useHasRole, useIsScopedUser } from '../auth/store.ts'
import { SILENCE_DURATIONS } from '../tools/silenceDurations.ts'
import { acknowledgeProblem, silenceProblem } from './api.ts'
import { refreshProblems } from './live.ts'
import { useIsSilenced } from './ProblemFacts.tsx'
import { IgnoreProblemButton } from './recommendations/IgnoreProblemButton.tsx'
import { hasOwnRecommendation } from './recommendations/useRecommendations.ts'

const MAX_REASON_LENGTH = 300
const NOTICE_DURATION_MS = 6_000

/** Acknowledges or silences a problem. */
export function ProblemControls({ problem }: { readonly problem: Problem }) {
  const { id, title, alertId, incidentId, acknowledgedBy } = problem
  const isOperator = useHasRole('operator')
  const isScoped = useIsScopedUser()
  const isSilenced = useIsSilenced(problem)
  const [dialog, setDialog] = useState<'acknowledge' | 'silence' | null>(null)
  const [minutes, setMinutes] = useState<string>(SILENCE_DURATIONS[0].value)
  const endSilence = useMutation({
    mutationFn: () => silenceProblem(id, null, null),
    onSuccess: refreshProblems,
  })
  if (!isOperator || (alertId === null && incidentId === null)) {
    return null
  }
  const close = () => setDialog(null)
  return (
    <>
      {acknowledgedBy === null && (
        <button type="button" className="btn" onClick={() => setDialog('acknowledge')}>
          Acknowledge… <span className="sr-only">{title}</span>
        </button>
      )}
      {isSilenced ? (
        <button
          type="button"
          className="btn"
          disabled={endSilence.isPending}
          onClick={() => endSilence.mutate()}
        >
          End silence <span className="sr-only">{title}</span>
        </button>
      ) : (
        <button type="button" className="btn" onClick={() => setDialog('silence')}>
          Silence… <span className="sr-only">{title}</span>
        </button>
      )}
      {hasOwnRecommendation(problem) && !isScoped && <IgnoreProblemButton problem={problem} />}
      <ErrorMessage error={endSilence.error} />
      {dialog === 'acknowledge' && (
        <ReasonDialog
          verb="Acknowledge"
          result={`Acknowledged “${title}”`}
          send={(reason) => acknowledgeProblem(id, reason)}
          onClose={close}
        >
          <p>
            <b>{title}.</b> Reminders stop, and the problem stays listed until it is resolved.
          </p>
        </ReasonDialog>
      )}
      {dialog === 'silence' && (
        <ReasonDialog
          verb="Silence"
          result={`Silenced “${title}”`}
          send={(reason) => silenceProblem(id, Number(minutes), reason)}
          onClose={close}
        >
          <p>
            <b>{title}.</b> Notifications pause, and the problem stays listed until it is resolved.
          </p>
          <Select label="Duration" value={minutes} options={SILENCE_DURATIONS} onChange={setMinutes} />
        </ReasonDialog>
      )}
    </>
  )
}

interface DialogProps {
  readonly verb: string
  /** The notice that confirms the action. */
  readonly result: string
  readonly send: (reason: string | null) => Promise<Problem>
  readonly onClose: () => void
  readonly children: ReactNode
}

function ReasonDialog({ verb, result, send, onClose, children }: DialogProps) {
  const [reason, setReason] = useState('')
  const save = useMutation({
    mutationFn: () => send(reason.trim() || null),
    onSuccess: () => {
      const icon = <CircleCheck size={16} className="text-ok" />
      showNotice({ id: 'problem action', title: result, icon, durationMs: NOTICE_DURATION_MS })
      return refreshProblems()
    },
  })
  return (
    <TitledDialog title={`${verb} this problem?`} onClose={onClose}>
      <Form
        submitLabel={`${verb} problem`}
        busy={save.isPending}
        error={save.error}
        onSubmit={() => save.mutate(undefined, { onSuccess: onClose })}
        onCancel={onClose}
      >
        {children}
        <Field
          label="Reason (optional)"
          value={reason}
          maxLength={MAX_REASON_LENGTH}
          hint="Shown with your name to everyone who sees the problem."
          onChange={(event) => setReason(event.target.value)}
        />
      </Form>
    </TitledDialog>
  )
}
