import { useHasRole } from '../../auth/store.ts'
import { getBulkActions } from '../resourceActions.ts'
import { ActionButtons } from './ActionButtons.tsx'

/** The limit of `bulk_guests`. */
const MAX_GUESTS = 100

interface Props {
  readonly cluster: string
  /** Names the guests, such as "3 guests". */
  readonly label: string
  readonly selector: Readonly<Record<string, unknown>>
}

export function BulkActions({ cluster, label, selector }: Props) {
  if (!useHasRole('operator')) {
    return null
  }
  if (Array.isArray(selector.names) && selector.names.length > MAX_GUESTS) {
    return <p className="text-warn">Select at most {MAX_GUESTS} guests for a bulk action.</p>
  }
  return <ActionButtons label={`Actions for ${label}`} actions={getBulkActions(cluster, label, selector)} />
}
