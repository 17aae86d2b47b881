import { Link } from '@tanstack/react-router'
import { ChevronRight } from 'lucide-react'
import { type ReactNode, useId } from 'react'

interface Props {
  readonly title: string
  readonly link?: { readonly label: string; readonly to: string } | undefined
  readonly actions?: ReactNode
  /** Removes the padding, for a table. */
  readonly flush?: boolean | undefined
  readonly className?: string | undefined
  readonly children?: ReactNode
}

export function Panel({ title, link, actions, flush = false, className = '', children }: Props) {
  const titleId = useId()
  return (
    <section className={`card ${className}`} aria-labelledby={titleId}>
      <div className="card-header">
        <h2 id={titleId}>{title}</h2>
        {actions}
        {link && (
          <Link className="card-link" to={link.to} href={link.to} activeOptions={{ exact: true }}>
            {link.label}
            <ChevronRight size={14} />
          </Link>
        )}
      </div>
      <div className={flush ? 'card-body card-flush' : 'card-body'}>{children}</div>
    </section>
  )
}
