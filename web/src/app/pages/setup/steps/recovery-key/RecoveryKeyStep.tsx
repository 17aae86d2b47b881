import { RecoveryKeyForm } from '../../../../../features/recovery-key/RecoveryKeyForm.tsx'
import { StepButtons } from '../../StepButtons.tsx'
import type { StepProps } from '../../step.ts'

/** Shows the recovery key. A banner reminds administrators who skip this step. */
export default function RecoveryKeyStep({ onDone, onBack }: StepProps) {
  return (
    <div className="stack">
      <RecoveryKeyForm onStored={onDone} />
      <StepButtons onBack={onBack}>
        <button type="button" className="btn" onClick={onDone}>
          Skip recovery key
        </button>
      </StepButtons>
    </div>
  )
}
