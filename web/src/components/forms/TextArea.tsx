import type { ComponentProps } from 'react'
import { FieldFrame, type FieldFrameProps } from './FieldFrame.tsx'

type Props = FieldFrameProps & ComponentProps<'textarea'>

export function TextArea({ label, hideLabel, hint, error, className = '', ...textarea }: Props) {
  return (
    <FieldFrame label={label} hideLabel={hideLabel} hint={hint} error={error}>
      {(control) => <textarea rows={4} {...textarea} {...control} className={`field ${className}`} />}
    </FieldFrame>
  )
}
