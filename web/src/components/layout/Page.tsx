import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'

interface Props {
  readonly title: string
  /** Replaces `title` in the browser tab. */
  readonly documentTitle?: string | undefined
  readonly status?: ReactNode
  readonly description?: ReactNode
  /** The ancestors of this page. */
  readonly breadcrumb?: readonly { readonly label: string; readonly to: string }[] | undefined
  readonly actions?: ReactNode
  readonly className?: string | undefined
  readonly children?: ReactNode
}

export function Page({
  title,
  documentTitle,
  status,
  description,
  breadcrumb,
  actions,
  className = '',
  children,
}: Props) {
  useDocumentTitle(documentTitle ?? title)
  return (
    <div className={`page ${className}`}>
      <div className="page-header">
        <div className="page-heading">
          {breadcrumb && breadcrumb.length > 0 && (
            <nav className="page-breadcrumb" aria-label="Breadcrumb">
              {breadcrumb.map(({ label, to }) => (
                <Link key={to} to={to} href={to} activeOptions={{ exact: true }}>
                  {label}
                </Link>
              ))}
            </nav>
          )}
          <h1>{title}</h1>
          {status}
        </div>
        {actions && <div className="inline">{actions}</div>}
        {description && <div className="page-description">{description}</div>}
      </div>
      {children}
    </div>
  )
}
