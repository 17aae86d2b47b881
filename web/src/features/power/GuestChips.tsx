import type { SequenceGuest } from '../../contract/rest.gen.ts'
import { formatGuest } from '../actions/resourceActions.ts'
import './power.css'

interface Props {
  readonly guests: readonly SequenceGuest[]

  /** Only the number of further guests is shown. */
  readonly max?: number
}

function describeRoles({ servedStorages, servesDns, runsJarvis }: SequenceGuest): string | undefined {
  const roles = [
    ...servedStorages.map((storage) => `storage ${storage}`),
    ...(servesDns ? ['DNS'] : []),
    ...(runsJarvis ? ['Jarvis'] : []),
  ]
  return roles.length === 0 ? undefined : `Provides ${roles.join(' and ')}`
}

export function GuestChips({ guests, max = guests.length }: Props) {
  const shown = guests.length > max ? guests.slice(0, max - 1) : guests
  return (
    <div className="power-chips">
      {shown.map((guest) => (
        <span key={guest.vmid} className="tag" title={describeRoles(guest)}>
          {formatGuest(guest)}
        </span>
      ))}
      {shown.length < guests.length && <span className="dim">+{guests.length - shown.length} more</span>}
    </div>
  )
}
