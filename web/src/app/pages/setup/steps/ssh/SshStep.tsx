import { useNodesWithoutSsh } from '../../../../../features/actions/ssh/availability.ts'
import { SshSetup } from '../../../../../features/ssh/SshSetup.tsx'
import { StepButtons } from '../../StepButtons.tsx'
import type { StepProps } from '../../step.ts'

/** Optionally sets up SSH. */
export default function SshStep({ onDone, onBack }: StepProps) {
  const isComplete = useNodesWithoutSsh()?.length === 0
  return (
    <div className="stack">
      <SshSetup heading="h2" />
      <p className="dim">This step is optional. You can set up SSH later under Settings → SSH.</p>
      <StepButtons onBack={onBack}>
        <button type="button" className={isComplete ? 'btn btn-strong' : 'btn'} onClick={onDone}>
          {isComplete ? 'Finish setup' : 'Skip SSH'}
        </button>
      </StepButtons>
    </div>
  )
}
