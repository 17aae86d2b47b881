import { Lock } from 'lucide-react'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import type { GuestView } from '../../contract/hubs.gen.ts'
import { capitalize } from '../../lib/format.ts'
import { useRunningAction } from '../actions/runs/useRunningAction.ts'
import { getGuestStatus } from '../clusters/resources/guestFacts.ts'
import { getHaltReason } from './haltReason.ts'
import './guests.css'

type Appearance = ReturnType<typeof statusAppearance> & { readonly label: string }

function getAppearance(guest: GuestView, runningAction: string | null): Appearance {
  if (runningAction) {
    return { shape: 'spin', tone: 'info', label: runningAction }
  }
  const status = getGuestStatus(guest)
  if (status === 'template') {
    return { shape: 'ring', tone: 'off', label: 'Template' }
  }
  const halt = guest.missing ? null : getHaltReason(guest)
  if (halt) {
    return { shape: 'triangle', tone: 'bad', label: halt.label }
  }
  return { ...statusAppearance(status), label: capitalize(status) }
}

/** A guest's status, or the action in progress, such as "Starting…". */
export function GuestStatus({ cluster, guest }: { readonly cluster: string; readonly guest: GuestView }) {
  const runningAction = useRunningAction(cluster, guest.vmid)
  const { shape, tone, label } = getAppearance(guest, runningAction)
  const lock = guest.lock && !runningAction ? `Locked: ${guest.lock}` : null
  return (
    <span className="guest-status" title={lock ?? label}>
      <StatusIcon shape={shape} tone={tone} />
      <span className="truncate">{label}</span>
      {lock && <Lock size={12} role="img" aria-label={lock} />}
    </span>
  )
}
