import { Panel } from '../../components/layout/Panel.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { LockView } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { ActionButtons } from '../actions/buttons/ActionButtons.tsx'
import type { ResourceAction } from '../actions/store.ts'
import { lockStateDisplay } from './stateDisplay.ts'

interface Props {
  readonly locks: readonly LockView[]
  /** Actions are offered only while Home Assistant is connected. */
  readonly live: boolean
}

const getActions = ({ id, name, state }: LockView): readonly ResourceAction[] => [
  ...(state === 'locked' || state === 'jammed'
    ? [{ label: 'Unlock', title: `Unlock ${name}`, tool: 'unlock_door', args: { door: id }, danger: true }]
    : []),
  ...(state === 'unlocked' || state === 'open' || state === 'jammed'
    ? [{ label: 'Lock', title: `Lock ${name}`, tool: 'lock_door', args: { door: id }, danger: false }]
    : []),
]

export const DoorLocks = ({ locks, live }: Props) => (
  <Panel title="Doors">
    <ul className="home-rows">
      {locks.map((lock) => {
        const { text, ...icon } = lockStateDisplay(lock.state)
        return (
          <li key={lock.id} data-state={lock.state}>
            <span className="home-name">
              <StatusIcon {...icon} /> {lock.name}
            </span>
            <span>
              {text}
              {lock.state !== 'unknown' && <span className="dim"> since {formatTimestamp(lock.since)}</span>}
            </span>
            {live && <ActionButtons label={`Actions for ${lock.name}`} actions={getActions(lock)} />}
          </li>
        )
      })}
    </ul>
  </Panel>
)
