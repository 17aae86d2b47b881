import type { ComponentProps } from 'react'
import { FieldFrame, type FieldFrameProps } from './FieldFrame.tsx'

type Props = FieldFrameProps & ComponentProps<'input'>

export function Field({ label, hideLabel, hint, error, className = '', ...input }: Props) {
  return (
    <FieldFrame label={label} hideLabel={hideLabel} hint={hint} error={error}>
      {(control) => <input {...input} {...control} className={`field ${className}`} />}
    </FieldFrame>
  )
}
