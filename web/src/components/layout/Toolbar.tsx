import type { ReactNode } from 'react'

interface Props {
  readonly label?: string | undefined
  /** Aligned to the right. */
  readonly end?: ReactNode
  readonly children?: ReactNode
}

/** A wrapping row of filters and buttons. */
export function Toolbar({ label, end, children }: Props) {
  return (
    <fieldset className="toolbar" aria-label={label}>
      {children}
      {end && <div className="inline toolbar-end">{end}</div>}
    </fieldset>
  )
}
