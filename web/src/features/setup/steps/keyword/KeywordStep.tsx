import { getKeywordStatus } from '../../../settings/safety/api.ts'
import { useAnswer } from '../../../../hooks/useAnswer.ts'
import { KeywordForm } from '../../../settings/safety/KeywordForm.tsx'
import { StatusIcon } from '../../../../components/StatusIcon.tsx'
import { QueryBoundary } from '../../../../components/QueryBoundary.tsx'
import type { StepProps } from '../../step.ts'

/** The word for ORANGE calls; without one they are refused, and it can be set at any time. */
export default function KeywordStep({ onDone, onBack }: StepProps) {
  const asked = useAnswer('keyword', getKeywordStatus)
  const done = () => {
    asked.reload()
    onDone()
  }
  return (
    <QueryBoundary subject="the keyword" query={asked} lines={3}>
      {({ set }) => (
        <div className="ways">
          <p>
            {set && <StatusIcon shape="disc" tone="good" />}{' '}
            {set
              ? 'There is one. Another can be set here, or later in the settings, under Safety.'
              : 'A word that a person types for one call that gives power over a host, such as a free command. Until there is one such calls are refused; everything else works without.'}
          </p>
          <KeywordForm
            action={set ? 'Set another one' : 'Set the keyword'}
            onSet={done}
            onBack={onBack}
            other={
              <button type="button" className="btn" onClick={onDone}>
                {set ? 'Keep it so' : 'Later'}
              </button>
            }
          />
        </div>
      )}
    </QueryBoundary>
  )
}
