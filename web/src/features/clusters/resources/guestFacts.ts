import type { GuestView } from '../../../contract/hubs.gen.ts'
import { formatCount } from '../../../lib/format.ts'
import type { GuestCounts } from '../countGuests.ts'

/** The Proxmox status, or `missing` or `template`. */
export function getGuestStatus(guest: GuestView): string {
  if (guest.missing) {
    return 'missing'
  }
  return guest.template ? 'template' : guest.status
}

export const isRunning = (guest: GuestView): boolean => getGuestStatus(guest) === 'running'

/** A paused VM still holds its memory. */
export const isActive = (guest: GuestView): boolean => isRunning(guest) || getGuestStatus(guest) === 'paused'

export const formatGuestType = ({ type }: Pick<GuestView, 'type'>): string => (type === 'vm' ? 'VM' : 'CT')

export const formatGuestId = (guest: Pick<GuestView, 'type' | 'vmid'>): string =>
  `${formatGuestType(guest)} ${guest.vmid}`

/**
 * Proxmox reports 0 for a VM's disk and for a stopped container's, which means unknown.
 * The value of a guest that is not reporting is out of date.
 */
export const getDiskUsed = (guest: GuestView): number | null =>
  guest.status === 'unknown' || guest.missing ? null : guest.disk || null

/** "26 guests, 23 running, 1 template", or "3 of 26 guests, 2 running" when filtered. */
export function formatGuestCounts(shown: GuestCounts, all: GuestCounts): string {
  const guests = formatCount(all.total, 'guest')
  const parts = [
    shown.total === all.total ? guests : `${shown.total.toLocaleString('en')} of ${guests}`,
    `${shown.running.toLocaleString('en')} running`,
  ]
  if (shown.templates > 0) {
    parts.push(formatCount(shown.templates, 'template'))
  }
  return parts.join(', ')
}
