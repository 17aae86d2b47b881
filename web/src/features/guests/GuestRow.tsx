import { memo } from 'react'
import type { GuestView } from '../../contract/hubs.gen.ts'
import { formatBytes, formatPercent } from '../../lib/format.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { getGuestStatus } from './filterGuests.ts'

export const ROW_HEIGHT = 44
export const COMPACT_ROW_HEIGHT = 36

interface Props {
  readonly guest: GuestView
  readonly index: number
  /** Its height, in pixels. */
  readonly tall: number
  readonly total: number
  readonly active: boolean
  readonly current: boolean
  readonly onOpen: (vmid: number) => void
  /** Asks what to do with it; null for who may only look. */
  readonly onChoose: ((vmid: number) => void) | null
}

export const getGuestRowId = (vmid: number): string => `guest-row-${vmid}`

const labelOf = (guest: GuestView, state: string) =>
  `${guest.name}, ${guest.vmid}, ${guest.type === 'vm' ? 'virtual machine' : 'container'}, ${state}, on ${guest.node}` +
  (state === 'running' ? `, CPU ${formatPercent(guest.cpu)}, memory ${formatBytes(guest.memory)}` : '')

// Focus stays on the list, which moves the active row by keyboard.
export const GuestRow = memo(function GuestRow({
  guest,
  index,
  tall,
  total,
  active,
  current,
  onOpen,
  onChoose,
}: Props) {
  const state = guest.template ? 'template' : getGuestStatus(guest)
  return (
    <div
      id={getGuestRowId(guest.vmid)}
      className="guest"
      role="option"
      tabIndex={-1}
      aria-label={labelOf(guest, state)}
      aria-selected={current}
      aria-posinset={index + 1}
      aria-setsize={total}
      data-active={active}
      data-state={state}
      data-vmid={guest.vmid}
      style={{ height: tall, transform: `translateY(${index * tall}px)` }}
      onClick={() => onOpen(guest.vmid)}
      onKeyDown={undefined}
      onContextMenu={(event) => {
        if (!onChoose) {
          return
        }
        event.preventDefault()
        onChoose(guest.vmid)
      }}
    >
      {guest.template ? <StatusIcon shape="ring" tone="off" /> : <StatusIcon {...statusAppearance(state)} />}
      <span className="guest-name cut">{guest.name}</span>
      <span className="guest-cpu">{state === 'running' ? formatPercent(guest.cpu) : state}</span>
      <span className="guest-about cut">
        {guest.vmid} · {guest.node} · {guest.type === 'vm' ? 'VM' : 'CT'}
        {guest.lock && ` · ${guest.lock}`}
        {guest.tags.length > 0 && ` · ${guest.tags.join(' ')}`}
      </span>
      <span className="guest-memory">{state === 'running' ? formatBytes(guest.memory) : ''}</span>
    </div>
  )
})
