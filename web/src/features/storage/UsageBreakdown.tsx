import type { StorageView } from '../../contract/hubs.gen.ts'
import { formatPercent, safeRatio } from '../../lib/format.ts'
import { useClusterStore } from '../clusters/store.ts'
import type { StorageUse } from './api.ts'
import { getUsageParts, MIN_SHARE_OF_USED } from './usageParts.ts'
import './storage.css'

interface Props {
  readonly cluster: string
  readonly storage: StorageView
  readonly items: readonly StorageUse[]
  readonly maxParts: number
}

const getColor = (index: number) => `var(--chart-${index + 1})`

/** The used space as a bar, with the largest users in color. */
export function UsageBreakdown({ cluster, storage, items, maxParts }: Props) {
  const guests = useClusterStore(({ clusters }) => clusters[cluster]?.guests)
  const fraction = safeRatio(storage.used, storage.total)
  if (fraction === null) {
    return null
  }
  const parts = getUsageParts(items, guests ?? new Map(), storage, maxParts)
  const rest = parts.reduce((remaining, part) => remaining - part.fraction, Math.min(1, fraction))
  return (
    <div className="storage-breakdown">
      <div
        className="storage-bar"
        role="img"
        aria-label={`Usage of ${storage.name}: ${formatPercent(fraction)}`}
      >
        {parts.map((part, index) => (
          <i key={part.label} style={{ width: `${part.fraction * 100}%`, background: getColor(index) }} />
        ))}
        <i style={{ width: `${Math.max(0, rest) * 100}%` }} />
      </div>
      {parts.length > 0 && (
        <ul className="storage-legend" aria-label="Largest users">
          {parts.map(({ label }, index) => (
            <li key={label}>
              <i style={{ background: getColor(index) }} />
              {label}
            </li>
          ))}
          {rest >= fraction * MIN_SHARE_OF_USED && (
            <li>
              <i />
              Other
            </li>
          )}
        </ul>
      )}
    </div>
  )
}
