import { Elapsed } from '../../../components/Elapsed.tsx'
import { formatPercent, formatUsage } from '../../../lib/format.ts'
import { isActive } from '../../clusters/resources/guestFacts.ts'
import type { GuestProps } from './guestProps.ts'

/** A running guest's uptime and load in one line. */
export function GuestVitals({ guest }: Pick<GuestProps, 'guest'>) {
  if (!isActive(guest)) {
    return null
  }
  return (
    <p className="dim">
      {guest.startedAt !== null && (
        <>
          Up <Elapsed since={guest.startedAt} /> ·{' '}
        </>
      )}
      CPU {formatPercent(guest.cpu)} · Memory {formatUsage(guest.memory, guest.maxMemory)}
    </p>
  )
}
