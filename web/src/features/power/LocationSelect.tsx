import { Select } from '../../components/forms/Select.tsx'
import type { PowerReadiness } from '../../contract/rest.gen.ts'
import { formatGuest } from '../actions/resourceActions.ts'

export const UNKNOWN_LOCATION = ''
const OUTSIDE = 'outside'

/** The VMID of the guest that runs Jarvis, or one of the two values above. */
export function getLocation({ guests, wake }: PowerReadiness): string {
  const own = guests.find(({ runsJarvis }) => runsJarvis)
  if (own) {
    return String(own.vmid)
  }
  return wake.isLocationUnknown ? UNKNOWN_LOCATION : OUTSIDE
}

/** A location that Jarvis has only assumed is not saved as the user's answer. */
export function toLocationSettings(
  location: string,
  readiness: PowerReadiness,
): { jarvisGuest: number | null; jarvisOutside: boolean } {
  const isGuest = location !== UNKNOWN_LOCATION && location !== OUTSIDE
  const isAnswer = location !== getLocation(readiness) || readiness.settings.jarvisOutside
  return { jarvisGuest: isGuest ? Number(location) : null, jarvisOutside: location === OUTSIDE && isAnswer }
}

interface Props {
  readonly readiness: PowerReadiness
  readonly value: string
  readonly onChange: (location: string) => void
}

export function LocationSelect({ readiness, value, onChange }: Props) {
  return (
    <Select
      label="Jarvis runs in"
      hint="Jarvis usually detects its guest, but not from inside a Docker container."
      value={value}
      options={[
        ...(readiness.wake.isLocationUnknown ? [{ value: UNKNOWN_LOCATION, label: 'Choose…' }] : []),
        { value: OUTSIDE, label: 'No guest of this cluster' },
        ...readiness.guests.map((guest) => ({ value: String(guest.vmid), label: formatGuest(guest) })),
      ]}
      onChange={onChange}
    />
  )
}
