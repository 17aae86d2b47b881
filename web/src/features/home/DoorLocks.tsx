import type { LockView } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { ActionButtons } from '../actions/ActionButtons.tsx'
import type { ResourceAction } from '../actions/resourceActions.ts'
import { lockStateDisplay } from './stateDisplay.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'

interface Props {
  readonly locks: readonly LockView[]
  /** Nothing is done to what nobody knows the state of. */
  readonly live: boolean
}

const offersOf = ({ id, name, state }: LockView): readonly ResourceAction[] => [
  ...(state === 'locked' || state === 'jammed'
    ? [{ word: 'Unlock', title: `Unlock ${name}`, tool: 'unlock_door', args: { door: id }, danger: true }]
    : []),
  ...(state === 'unlocked' || state === 'open' || state === 'jammed'
    ? [{ word: 'Lock', title: `Lock ${name}`, tool: 'lock_door', args: { door: id }, danger: false }]
    : []),
]

export const DoorLocks = ({ locks, live }: Props) => (
  <section className="panel detail-facts" aria-labelledby="home-doors">
    <h2 id="home-doors">Doors</h2>
    <ul className="house-rows">
      {locks.map((lock) => {
        const { text: words, ...mark } = lockStateDisplay(lock.state)
        return (
          <li key={lock.id} data-state={lock.state}>
            <span className="house-name">
              <StatusIcon {...mark} /> {lock.name}
            </span>
            <span>
              {words}
              {lock.state !== 'unknown' && <span className="dim"> since {formatTimestamp(lock.since)}</span>}
            </span>
            {live && <ActionButtons label={`What can be done to ${lock.name}`} actions={offersOf(lock)} />}
          </li>
        )
      })}
    </ul>
  </section>
)
