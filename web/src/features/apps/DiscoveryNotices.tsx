import { Link } from '@tanstack/react-router'
import { AppWindow } from 'lucide-react'
import { useState } from 'react'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import type { UnreadGuest } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { useHasRole } from '../auth/store.ts'
import { APP_SETTINGS_PATH, formatAppGuest, guestAppsPath } from './appDisplay.ts'
import { TurnOnDiscoveryDialog } from './TurnOnDiscoveryDialog.tsx'
import { useDiscoveredClusters } from './useDiscoveredClusters.ts'

const PURPOSE =
  'See the Docker containers and services inside your guests, with their state, logs and updates.'

/** An empty `cluster` means all clusters. */
export function DiscoveryOff({ cluster }: { readonly cluster: string }) {
  const isAdmin = useHasRole('admin')
  const [isOpen, setOpen] = useState(false)
  const button = (
    <button type="button" className="btn btn-strong" onClick={() => setOpen(true)}>
      Turn on
    </button>
  )
  return (
    <>
      <EmptyState title="App discovery is off" icon={<AppWindow size={28} />} action={isAdmin && button}>
        {PURPOSE}
        {!isAdmin && ' An administrator can turn it on.'}
      </EmptyState>
      {isOpen && <TurnOnDiscoveryDialog cluster={cluster} onClose={() => setOpen(false)} />}
    </>
  )
}

export function GuestDiscoveryOff() {
  const link = useHasRole('admin') && (
    <Link className="btn btn-strong" to={APP_SETTINGS_PATH}>
      Set up app discovery
    </Link>
  )
  return (
    <EmptyState title="App discovery is off for this guest" icon={<AppWindow size={28} />} action={link}>
      {PURPOSE}
    </EmptyState>
  )
}

/** Lists each reason once, because one missing setup usually affects many guests. */
export function UnreadGuests({ guests }: { readonly guests: readonly UnreadGuest[] }) {
  if (guests.length === 0) {
    return null
  }
  const reasons = [...new Set(guests.map(({ reason }) => reason))]
  return (
    <Notice title={`Cannot read all apps of ${formatCount(guests.length, 'guest')}`} tone="warn" banner>
      <details className="app-unread">
        <summary>Show the reasons</summary>
        <ul className="rows">
          {reasons.map((reason) => (
            <li key={reason}>
              <div className="row-main">
                {guests
                  .filter((guest) => guest.reason === reason)
                  .map((guest) => (
                    <Link key={guestAppsPath(guest)} className="link" to={guestAppsPath(guest)}>
                      {formatAppGuest(guest)}
                    </Link>
                  ))}
                <span className="row-description">{reason}</span>
              </div>
            </li>
          ))}
        </ul>
      </details>
    </Notice>
  )
}

export const describeVmInterval = (vmMinutes: number, minutes: number): string =>
  `VMs are read about every ${vmMinutes} minutes instead of every ${minutes}, to limit the load on the Proxmox API.`

/** Shown only where the call budget lengthens the interval. */
export const IntervalNotes = ({ cluster }: { readonly cluster: string }) =>
  useDiscoveredClusters(cluster)
    .filter((entry) => entry.vmIntervalMinutes > entry.intervalMinutes)
    .map((entry) => (
      <p key={entry.cluster} className="dim">
        {cluster === '' && `${entry.cluster}: `}
        {describeVmInterval(entry.vmIntervalMinutes, entry.intervalMinutes)}
      </p>
    ))
