import type { ReactNode } from 'react'

export type BadgeTone = 'neutral' | 'ok' | 'warn' | 'bad' | 'info' | 'accent'

interface Props {
  readonly tone?: BadgeTone | undefined
  readonly title?: string | undefined
  readonly children: ReactNode
}

export function Badge({ tone = 'neutral', title, children }: Props) {
  return (
    <span className="badge" data-tone={tone} title={title}>
      {children}
    </span>
  )
}
