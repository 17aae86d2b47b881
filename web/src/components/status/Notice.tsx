import type { ReactNode } from 'react'

interface Props {
  readonly title: string
  readonly tone?: 'calm' | 'warn' | 'bad'
  /** A compact strip above other content, instead of a centered placeholder. */
  readonly banner?: boolean
  readonly children?: ReactNode
}

export function Notice({ title, tone = 'calm', banner = false, children }: Props) {
  return (
    <div className={banner ? 'notice notice-banner' : 'notice'} data-tone={tone}>
      <p className="notice-title">{title}</p>
      {children}
    </div>
  )
}

export function Loading({ subject, lines = 5 }: { subject: string; lines?: number }) {
  return (
    <div className="loading" role="status">
      <span className="sr-only">Loading {subject}</span>
      {Array.from({ length: lines }, (_, line) => line).map((line) => (
        <i key={line} />
      ))}
    </div>
  )
}
