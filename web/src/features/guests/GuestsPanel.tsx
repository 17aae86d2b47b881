import { useDeferredValue, useEffect, useMemo, useRef, useState } from 'react'
import type { GuestView } from '../../contract/hubs.gen.ts'
import { setActionDialog } from '../actions/store.ts'
import { useCluster } from '../clusters/store.ts'
import { useHasRole } from '../auth/store.ts'
import { useDataAvailability } from '../clusters/useDataAvailability.ts'
import { Notice } from '../../components/Notice.tsx'
import { DataUnavailable } from '../../components/DataUnavailable.tsx'
import { GuestFilters } from './GuestFilters.tsx'
import { GuestList } from './GuestList.tsx'
import { defaultGuestFilter, getFilterOptions, filterGuests } from './filterGuests.ts'
import './guests-panel.css'

const nobody: ReadonlyMap<number, GuestView> = new Map()

export default function GuestsPanel() {
  const guests = useDeferredValue(useCluster((cluster) => cluster.guests))
  const key = useCluster((cluster) => cluster.key)
  const may = useHasRole('operator')
  const { availability: sight, ...why } = useDataAvailability('canSeeGuests')
  const [wish, setWish] = useState(defaultGuestFilter)
  const wished = useDeferredValue(wish)
  const before = useRef<readonly GuestView[]>([])
  const rows = useMemo(() => filterGuests(guests ?? nobody, wished, before.current), [guests, wished])
  useEffect(() => {
    before.current = rows
  }, [rows])
  const offered = useMemo(() => getFilterOptions(guests?.values() ?? []), [guests])
  if (!guests?.size && sight !== 'seen') {
    return <DataUnavailable subject="guests" availability={sight} {...why} />
  }
  if (!guests?.size || key === null) {
    return (
      <Notice title="No guests">
        <p>Proxmox answered and listed no virtual machine and no container.</p>
      </Notice>
    )
  }
  return (
    <div className="guests">
      <GuestFilters
        wish={wish}
        offered={offered}
        shown={rows.length}
        total={guests.size}
        onWish={setWish}
        onChoose={
          may
            ? () =>
                setActionDialog({
                  kind: 'guests',
                  cluster: key,
                  vmids: rows.filter((row) => !row.template).map(({ vmid }) => vmid),
                })
            : null
        }
      />
      {rows.length > 0 ? (
        <GuestList cluster={key} guests={rows} />
      ) : (
        <Notice title="Nothing matches">
          <button type="button" className="btn" onClick={() => setWish({ ...defaultGuestFilter, sort: wish.sort })}>
            Clear the filters
          </button>
        </Notice>
      )}
    </div>
  )
}
