import type { HomeEntityView, HomeView } from '../../contract/rest.gen.ts'
import { useHome } from './useHome.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { ActionButtons } from '../actions/ActionButtons.tsx'
import type { ResourceAction } from '../actions/resourceActions.ts'
import { getStaleReason } from './stateDisplay.ts'
import { useHasRole } from '../auth/store.ts'
import { Notice } from '../../components/Notice.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { DoorLocks } from './DoorLocks.tsx'
import { PresenceList } from './PresenceList.tsx'
import { Thermostats } from './Thermostats.tsx'
import './home-page.css'

/** The house: who is there, its doors, its heating, and what else is exposed. */
export default function HomePage() {
  useDocumentTitle('Home')
  const asked = useHome()
  const admin = useHasRole('admin')
  return (
    <article className="detail">
      <header className="detail-head">
        <h1>Home</h1>
        {asked.value?.link.name && <span className="detail-kind">{asked.value.link.name}</span>}
        {admin && (
          <a className="detail-link" href={buildPath('settings', 'home')}>
            Settings
          </a>
        )}
      </header>
      <QueryBoundary subject="the house" query={asked}>
        {(house) => <House house={house} />}
      </QueryBoundary>
    </article>
  )
}

type Thing = Pick<HomeEntityView, 'id' | 'name' | 'state' | 'unit'>

const SWITCHED = /^(light|switch|fan)\./
const isScene = ({ id }: Thing) => id.startsWith('scene.')

/** What is on can be turned off, what is closed opened, and a scene begun; what half is can be either. */
function offersOf(thing: Thing): readonly ResourceAction[] {
  const { id, name, state } = thing
  const offer = (word: string, service: string, title = `${word} ${name}`): ResourceAction => ({
    label: word,
    title,
    tool: 'call_home_service',
    args: { entity: id, service },
    danger: false,
  })
  if (state === 'unavailable') {
    return []
  }
  if (isScene(thing)) {
    return [offer('Activate', 'turn_on')]
  }
  if (id.startsWith('cover.')) {
    return [
      ...(state === 'open' ? [] : [offer('Open', 'open_cover')]),
      ...(state === 'closed' ? [] : [offer('Close', 'close_cover')]),
    ]
  }
  if (!SWITCHED.test(id) || (state !== 'on' && state !== 'off')) {
    return []
  }
  const to = state === 'on' ? 'off' : 'on'
  return [offer(`Turn ${to}`, `turn_${to}`, `Turn ${name} ${to}`)]
}

/** The state of a scene is when it was activated last. */
function stateOf(thing: Thing): string {
  if (!isScene(thing) || thing.state === 'unavailable') {
    return [thing.state, thing.unit].filter(Boolean).join(' ')
  }
  return thing.state === 'unknown' ? 'never activated' : `activated ${formatTimestamp(thing.state)}`
}

function House({ house }: { readonly house: HomeView }) {
  const { link, thermostats, locks, things, unit } = house
  const stale = getStaleReason(link)
  const live = link.state === 'online'
  if (link.state === 'none' && house.people.length === 0) {
    return (
      <Notice title="No Home Assistant is connected">
        <p>An administrator does that under Settings → Home.</p>
      </Notice>
    )
  }
  return (
    <>
      {stale !== null && (
        <Notice title="This is how it was last" tone="warn">
          <p>{stale}</p>
        </Notice>
      )}
      <PresenceList people={house.people} on={house.presence} />
      {locks.length > 0 && <DoorLocks locks={locks} live={live} />}
      {thermostats.length > 0 && <Thermostats thermostats={thermostats} unit={unit} live={live} />}
      {things.length > 0 && (
        <section className="panel detail-facts" aria-labelledby="home-things">
          <h2 id="home-things">Also exposed</h2>
          <ul className="house-rows">
            {things.map((thing) => (
              <li key={thing.id}>
                <span className="house-name">{thing.name}</span>
                <span>{stateOf(thing)}</span>
                {live && <ActionButtons label={`What can be done to ${thing.name}`} actions={offersOf(thing)} />}
              </li>
            ))}
          </ul>
        </section>
      )}
      {live && locks.length + thermostats.length + things.length === 0 && (
        <Notice title="Nothing is exposed yet">
          <p>An administrator chooses under Settings → Home what of the house is shown and may be used.</p>
        </Notice>
      )}
    </>
  )
}
