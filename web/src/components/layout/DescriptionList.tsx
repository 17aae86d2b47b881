import type { ReactNode } from 'react'
import { UNKNOWN } from '../../lib/format.ts'

/** Label and value pairs. A missing value is shown as "unknown". */
export const DescriptionList = ({ rows }: { rows: readonly (readonly [string, ReactNode])[] }) => (
  <dl className="facts">
    {rows.map(([name, value]) => (
      <div key={name}>
        <dt>{name}</dt>
        <dd>
          {value === UNKNOWN || value === null ? <span className="value-unknown">unknown</span> : value}
        </dd>
      </div>
    ))}
  </dl>
)
