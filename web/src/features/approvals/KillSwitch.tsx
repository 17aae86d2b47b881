import { applyKillSwitch } from '../actions/runTool.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { useLongPress } from '../../hooks/useLongPress.ts'
import { useGateStore } from './store.ts'
import { useHasRole, useSessionStore } from '../auth/store.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { Popover } from '../../components/Popover.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import './kill-switch.css'

const HOLD = 1_200

/** Stops everything that changes something; anybody who may act can stop it, an administrator lets it go on. */
export function KillSwitch() {
  const kill = useGateStore((gate) => gate.killSwitch)
  const stops = useHasRole('operator')
  const wall = useSessionStore((session) => session.wall)
  if (!kill || wall || !stops) {
    return null
  }
  return (
    <Popover
      label={kill.active ? 'Kill switch, on' : 'Kill switch, off'}
      className={kill.active ? 'chip chip-kill chip-killed' : 'chip chip-kill'}
      face={
        <>
          <StatusIcon shape={kill.active ? 'cross' : 'bars'} tone={kill.active ? 'bad' : 'info'} />
          <span className="kill-word" aria-hidden="true">
            {kill.active ? 'Stopped' : 'Stop'}
          </span>
        </>
      }
    >
      <Sheet active={kill.active} by={kill.by} at={kill.at} />
    </Popover>
  )
}

function Sheet({ active, by, at }: { active: boolean; by: string | null; at: string | null }) {
  const admin = useHasRole('admin')
  const order = useOrder()
  const hold = useLongPress(HOLD, () => void order.run(() => applyKillSwitch(!active)))
  const may = !active || admin
  return (
    <div className="kill-sheet">
      <h2 className="sheet-title">Kill switch</h2>
      <p>
        {active
          ? `It is on${by ? `: ${by}` : ''}${at ? `, ${formatTimestamp(at)}` : ''}. Nothing may be changed, by nobody and nothing. Looking goes on.`
          : 'It refuses everything that changes something, at once and for everybody, and cancels what runs. Looking goes on.'}
      </p>
      {may ? (
        <button
          type="button"
          className="btn btn-danger kill-hold"
          data-holding={hold.isPressed}
          disabled={order.busy}
          onPointerDown={hold.onPressStart}
          onPointerUp={hold.onPressEnd}
          onPointerLeave={hold.onPressEnd}
          onKeyDown={({ key }) => (key === 'Enter' || key === ' ') && hold.onPressStart()}
          onKeyUp={hold.onPressEnd}
          onBlur={hold.onPressEnd}
          onContextMenu={(event) => event.preventDefault()}
        >
          {active ? 'Hold to let it go on' : 'Hold to stop everything'}
        </button>
      ) : (
        <p className="dim">An administrator lets it go on.</p>
      )}
      <ErrorMessage error={order.refusal} />
    </div>
  )
}
