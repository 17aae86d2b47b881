import type { HomeView } from '../../contract/rest.gen.ts'
import { useHome } from './useHome.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { lockStateDisplay, presenceDisplay, getStaleReason, formatTemperature } from './stateDisplay.ts'
import { useHasRole } from '../auth/store.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { Notice } from '../../components/Notice.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import './home-panel.css'

/** Who is there, whether the doors are locked, and how warm it is. */
export default function HomePanel() {
  const asked = useHome()
  return (
    <QueryBoundary subject="the house" query={asked} lines={2}>
      {(house) => (house.link.state === 'none' ? <Nothing /> : <House house={house} />)}
    </QueryBoundary>
  )
}

function Nothing() {
  const admin = useHasRole('admin')
  return (
    <Notice title="No Home Assistant yet">
      <p>
        With it you see here who is at home, whether the doors are locked and how warm it is.{' '}
        {admin ? (
          <a className="btn btn-bare" href={buildPath('settings', 'home')}>
            Connect it
          </a>
        ) : (
          'An administrator connects it.'
        )}
      </p>
    </Notice>
  )
}

function House({ house }: { readonly house: HomeView }) {
  const stale = getStaleReason(house.link)
  return (
    <div className="home-panel">
      {stale !== null && <p className="told-old">As it was last: {stale}</p>}
      <ul aria-label="The house">
        {house.people.map((person) => {
          const { text: words, ...mark } = presenceDisplay(person)
          return <Thing key={`p ${person.name}`} name={person.name} words={words} mark={mark} />
        })}
        {house.locks.map(({ id, name, state }) => {
          const { text: words, ...mark } = lockStateDisplay(state)
          return <Thing key={id} name={name} words={words} mark={mark} />
        })}
        {house.thermostats.map(({ id, name, current, action }) => (
          <Thing
            key={id}
            name={name}
            words={formatTemperature(current, house.unit)}
            mark={{
              shape: action === 'heating' ? 'disc' : 'ring',
              tone: action === 'heating' ? 'warn' : 'off',
            }}
          />
        ))}
      </ul>
      <a className="btn btn-bare" href={buildPath('home')}>
        All of the house
      </a>
    </div>
  )
}

interface ThingProps {
  readonly name: string
  readonly words: string
  readonly mark: Omit<ReturnType<typeof lockStateDisplay>, 'words'>
}

const Thing = ({ name, words, mark }: ThingProps) => (
  <li className="home-thing">
    <StatusIcon {...mark} /> <span className="cut">{name}</span> <span className="dim">{words}</span>
  </li>
)
