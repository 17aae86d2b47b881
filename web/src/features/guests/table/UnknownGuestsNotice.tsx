import { useMemo } from 'react'
import { Notice } from '../../../components/status/Notice.tsx'
import { formatCount } from '../../../lib/format.ts'
import { getGuestStatus } from '../../clusters/resources/guestFacts.ts'
import type { GuestRow } from './guestRows.ts'

const MAX_NAMED_NODES = 3

/** Explains why guests have no status. */
export function UnknownGuestsNotice({ rows }: { readonly rows: readonly GuestRow[] }) {
  const unknown = useMemo(() => rows.filter(({ guest }) => getGuestStatus(guest) === 'unknown'), [rows])
  if (unknown.length === 0) {
    return null
  }
  const nodes = [...new Set(unknown.map(({ guest }) => guest.node))]
  const source = nodes.length > MAX_NAMED_NODES ? formatCount(nodes.length, 'node') : nodes.join(', ')
  return (
    <Notice title={`No status for ${formatCount(unknown.length, 'guest')}`} tone="warn" banner>
      <p>Proxmox reports no current data from {source}.</p>
    </Notice>
  )
}
