import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { capitalize } from '../../lib/format.ts'
import { Notice } from './Notice.tsx'

interface Props {
  readonly subject: string
  readonly href: string
  /** Completes "Go to …". */
  readonly linkLabel?: string
  readonly children?: ReactNode
}

export const NotFound = ({ subject, href, linkLabel = 'the overview', children }: Props) => (
  <Notice title={`${capitalize(subject)} not found`} tone="warn">
    {children}
    <Link className="btn" to={href} activeOptions={{ exact: true }}>
      Go to {linkLabel}
    </Link>
  </Notice>
)
