import { formatCount } from '../../../lib/format.ts'
import { BulkActions } from '../../actions/buttons/BulkActions.tsx'
import type { GuestRow } from './guestRows.ts'

interface Props {
  /** The selected rows that the filter shows. */
  readonly rows: readonly GuestRow[]
  readonly showCluster: boolean
  readonly onClear: () => void
}

/** Bulk actions for the selected guests, one set per cluster. Templates and missing guests are skipped. */
export function SelectionBar({ rows, showCluster, onClear }: Props) {
  if (rows.length === 0) {
    return null
  }
  const targets = rows.filter(({ guest }) => !guest.template && !guest.missing)
  const templateCount = rows.filter(({ guest }) => guest.template).length
  const missingCount = rows.length - targets.length - templateCount
  const clusterNames = new Map(targets.map((row) => [row.cluster, row.clusterName]))
  return (
    <section className="guest-selection inline" aria-label="Selected guests">
      <b>{formatCount(targets.length, 'guest')} selected</b>
      {templateCount > 0 && <span className="dim">{formatCount(templateCount, 'template')} skipped</span>}
      {missingCount > 0 && <span className="dim">{formatCount(missingCount, 'missing guest')} skipped</span>}
      {[...clusterNames].map(([cluster, name]) => {
        const vmids = targets.filter((row) => row.cluster === cluster).map(({ guest }) => guest.vmid)
        return (
          <div key={cluster} className="inline">
            {showCluster && <span>{name}:</span>}
            <BulkActions
              cluster={cluster}
              label={formatCount(vmids.length, 'guest')}
              selector={{ names: vmids }}
            />
          </div>
        )
      })}
      <button type="button" className="btn btn-bare" onClick={onClear}>
        Clear selection
      </button>
    </section>
  )
}
