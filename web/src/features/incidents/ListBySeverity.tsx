import { type ReactNode, useState } from 'react'
import type { Alert } from '../../contract/rest.gen.ts'

const INITIAL_ROWS = 20

interface Props<T> {
  readonly items: readonly T[]
  /** The plural name of the items, as in "Show all 35 alerts". */
  readonly noun: string
  readonly renderRow: (item: T) => ReactNode
}

const isCritical = ({ severity }: Pick<Alert, 'severity'>) => severity === 'critical'

/** Lists alerts or incidents, critical ones first. A long list starts collapsed. */
export function ListBySeverity<T extends Pick<Alert, 'severity'>>({ items, noun, renderRow }: Props<T>) {
  const [showAll, setShowAll] = useState(false)
  const sorted = [...items.filter(isCritical), ...items.filter((item) => !isCritical(item))]
  const shown = showAll ? sorted : sorted.slice(0, INITIAL_ROWS)
  return (
    <>
      <ul>{shown.map(renderRow)}</ul>
      {shown.length < items.length && (
        <button type="button" className="btn" onClick={() => setShowAll(true)}>
          Show all {items.length} {noun}
        </button>
      )}
    </>
  )
}
