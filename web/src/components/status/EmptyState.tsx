import type { ReactNode } from 'react'

interface Props {
  readonly title: string
  readonly icon?: ReactNode
  readonly action?: ReactNode
  readonly children?: ReactNode
}

export function EmptyState({ title, icon, action, children }: Props) {
  return (
    <div className="empty-state">
      {icon}
      <p className="empty-state-title">{title}</p>
      {children && <div>{children}</div>}
      {action}
    </div>
  )
}
