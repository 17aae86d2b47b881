import { useMutation } from '@tanstack/react-query'
import { OctagonX } from 'lucide-react'
import { Popover } from '../../components/overlays/Popover.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import type { KillSwitchView } from '../../contract/rest.gen.ts'
import { useLongPress } from '../../hooks/useLongPress.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { useHasRole, useIsScopedUser, useSessionStore } from '../auth/store.ts'
import { setKillSwitch } from '../safety/api.ts'
import { refreshGateState } from '../safety/live.ts'
import { useGateStore } from '../safety/store.ts'
import './approvals.css'

const HOLD_MS = 1_200

/** Blocks all changes. Any operator can turn it on; only an administrator can turn it off. */
export function KillSwitch() {
  const killSwitch = useGateStore((gate) => gate.killSwitch)
  const isOperator = useHasRole('operator')
  const isWallDisplay = useSessionStore((session) => session.wall)
  const isScoped = useIsScopedUser()
  if (!killSwitch || isWallDisplay || !isOperator || (isScoped && !killSwitch.active)) {
    return null
  }
  return (
    <Popover
      label={killSwitch.active ? 'Kill switch, on' : 'Kill switch, off'}
      className={killSwitch.active ? 'chip kill-switch-on' : 'chip'}
      trigger={
        <>
          <OctagonX size={16} />
          <span className="gate-chip-label">{killSwitch.active ? 'Kill switch on' : 'Kill switch'}</span>
        </>
      }
    >
      <KillSwitchSheet killSwitch={killSwitch} />
    </Popover>
  )
}

function describeState({ active, by, at }: KillSwitchView): string {
  if (!active) {
    return 'Blocks all changes for every user and runbook, denies pending approvals and cancels running actions.'
  }
  const origin = ['Turned on', by && `by ${by}`, at && `at ${formatTimestamp(at)}`].filter(Boolean).join(' ')
  return `${origin}. All changes are blocked.`
}

function KillSwitchSheet({ killSwitch }: { readonly killSwitch: KillSwitchView }) {
  const { active } = killSwitch
  const isAdmin = useHasRole('admin')
  const toggle = useMutation({
    mutationFn: setKillSwitch,
    onSuccess: (updated) => {
      useGateStore.setState({ killSwitch: updated })
      void refreshGateState()
    },
  })
  const hold = useLongPress(HOLD_MS, () => toggle.mutate(!active))
  return (
    <div className="gate-sheet">
      <h2>Kill switch</h2>
      <p>{describeState(killSwitch)} Monitoring continues.</p>
      {active && !isAdmin ? (
        <p className="dim">Only an administrator can turn it off.</p>
      ) : (
        <button
          type="button"
          className="btn btn-danger kill-switch-hold"
          data-pressed={hold.isPressed}
          disabled={toggle.isPending}
          onPointerDown={hold.onPressStart}
          onPointerUp={hold.onPressEnd}
          onPointerLeave={hold.onPressEnd}
          onKeyDown={({ key, repeat }) => !repeat && (key === 'Enter' || key === ' ') && hold.onPressStart()}
          onKeyUp={hold.onPressEnd}
          onBlur={hold.onPressEnd}
          onContextMenu={(event) => event.preventDefault()}
        >
          {active ? 'Hold to turn off' : 'Hold to turn on'}
        </button>
      )}
      <ErrorMessage error={toggle.error} />
    </div>
  )
}
