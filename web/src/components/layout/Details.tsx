import type { ReactNode } from 'react'

interface Props {
  readonly title?: string
  readonly open?: boolean | undefined
  readonly children: ReactNode
}

/** Content that most users do not need, collapsed by default. */
export function Details({ title = 'Details', open, children }: Props) {
  return (
    <details className="details" open={open}>
      <summary>{title}</summary>
      <div className="stack">{children}</div>
    </details>
  )
}
