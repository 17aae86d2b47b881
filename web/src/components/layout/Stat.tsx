import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import './stat.css'

interface Props {
  readonly label: string
  readonly value: ReactNode
  /** A short line beside the figure, such as "of 64 GiB". */
  readonly note?: ReactNode
  readonly tone?: 'warn' | 'bad' | undefined
  /** The page with the details. */
  readonly to?: string | undefined
  /** A sparkline or a bar below the figure. */
  readonly trend?: ReactNode
}

/** A large figure with its label. Belongs in a `StatRow`. */
export function Stat({ label, value, note, tone, to, trend }: Props) {
  return (
    <li className="stat" data-tone={tone}>
      {to === undefined ? (
        <span className="stat-label">{label}</span>
      ) : (
        <Link className="stat-label" to={to} href={to} activeOptions={{ exact: true }}>
          {label}
        </Link>
      )}{' '}
      <p className="stat-figures">
        <span className="stat-value">{value}</span> {note && <span className="stat-note">{note}</span>}
      </p>
      {trend && <div className="stat-trend">{trend}</div>}
    </li>
  )
}

export function StatRow({ label, children }: { readonly label?: string; readonly children: ReactNode }) {
  return (
    <ul className="stat-row" aria-label={label ?? 'Key figures'}>
      {children}
    </ul>
  )
}
