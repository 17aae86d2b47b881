import type { ReactNode } from 'react'

interface Props {
  readonly onBack: (() => void) | null
  readonly children?: ReactNode
}

/** A step's buttons, followed by Back. */
export const StepButtons = ({ onBack, children }: Props) => (
  <div className="inline">
    {children}
    {onBack && (
      <button type="button" className="btn btn-bare" onClick={onBack}>
        Back
      </button>
    )}
  </div>
)
