import type { HomeEntityView, HomeView } from '../../contract/rest.gen.ts'
import { useHouse } from '../../hub/house.ts'
import { moment } from '../../lib/format.ts'
import { path } from '../../lib/match.ts'
import { useTitle } from '../../lib/title.ts'
import { Offers } from '../../parts/acts/Offers.tsx'
import type { Offer } from '../../parts/acts/offers.ts'
import { staleness } from '../../stores/house.ts'
import { useMay } from '../../stores/session.ts'
import { Notice } from '../../ui/Notice.tsx'
import { Told } from '../../ui/Told.tsx'
import { Doors } from './Doors.tsx'
import { People } from './People.tsx'
import { Thermostats } from './Thermostats.tsx'
import './home-page.css'

/** The house: who is there, its doors, its heating, and what else is exposed. */
export default function HomePage() {
  useTitle('Home')
  const asked = useHouse()
  const admin = useMay('admin')
  return (
    <article className="detail">
      <header className="detail-head">
        <h1>Home</h1>
        {asked.value?.link.name && <span className="detail-kind">{asked.value.link.name}</span>}
        {admin && (
          <a className="detail-link" href={path('settings', 'home')}>
            Settings
          </a>
        )}
      </header>
      <Told what="the house" asked={asked}>
        {(house) => <House house={house} />}
      </Told>
    </article>
  )
}

type Thing = Pick<HomeEntityView, 'id' | 'name' | 'state' | 'unit'>

const SWITCHED = /^(light|switch|fan)\./
const isScene = ({ id }: Thing) => id.startsWith('scene.')

/** What is on can be turned off, what is closed opened, and a scene begun; what half is can be either. */
function offersOf(thing: Thing): readonly Offer[] {
  const { id, name, state } = thing
  const offer = (word: string, service: string, title = `${word} ${name}`): Offer => ({
    word,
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
  return thing.state === 'unknown' ? 'never activated' : `activated ${moment(thing.state)}`
}

function House({ house }: { readonly house: HomeView }) {
  const { link, thermostats, locks, things, unit } = house
  const stale = staleness(link)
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
      <People people={house.people} on={house.presence} />
      {locks.length > 0 && <Doors locks={locks} live={live} />}
      {thermostats.length > 0 && <Thermostats thermostats={thermostats} unit={unit} live={live} />}
      {things.length > 0 && (
        <section className="panel detail-facts" aria-labelledby="home-things">
          <h2 id="home-things">Also exposed</h2>
          <ul className="house-rows">
            {things.map((thing) => (
              <li key={thing.id}>
                <span className="house-name">{thing.name}</span>
                <span>{stateOf(thing)}</span>
                {live && <Offers label={`What can be done to ${thing.name}`} offers={offersOf(thing)} />}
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
