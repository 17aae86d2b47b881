import type { ReactNode } from 'react'
import { StatusIcon, type StatusShape } from '../../components/status/StatusIcon.tsx'

interface Props {
  readonly tone: 'info' | 'warn' | 'bad'
  readonly title: string
  readonly action?: ReactNode
  readonly children?: ReactNode
}

const SHAPES: Readonly<Record<Props['tone'], StatusShape>> = { info: 'ring', warn: 'triangle', bad: 'cross' }

export const Banner = ({ tone, title, action, children }: Props) => (
  <div className="banner" data-tone={tone}>
    <StatusIcon shape={SHAPES[tone]} tone={tone} />
    <p>
      <strong>{title}</strong> {children}
    </p>
    {action}
  </div>
)
