import { Link } from '@tanstack/react-router'
import { Page } from '../../components/layout/Page.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { HomeEntityView, HomeView } from '../../contract/rest.gen.ts'
import { formatTimestamp } from '../../lib/format.ts'
import { ActionButtons } from '../actions/buttons/ActionButtons.tsx'
import type { ResourceAction } from '../actions/store.ts'
import { useHasRole } from '../auth/store.ts'
import { DoorLocks } from './DoorLocks.tsx'
import { PresenceList } from './PresenceList.tsx'
import { getStaleReason } from './stateDisplay.ts'
import { Thermostats } from './Thermostats.tsx'
import { useHome } from './useHome.ts'
import './home-page.css'

export default function HomePage() {
  const query = useHome()
  const isAdmin = useHasRole('admin')
  return (
    <Page
      title="Home"
      description={query.data?.link.name}
      actions={
        isAdmin && (
          <Link className="btn" to="/settings/home">
            Edit settings
          </Link>
        )
      }
    >
      <QueryBoundary subject="the smart home" query={query}>
        {(home) => <HomePanels home={home} />}
      </QueryBoundary>
    </Page>
  )
}

type Entity = Pick<HomeEntityView, 'id' | 'name' | 'state' | 'unit'>

const SWITCHABLE_ENTITY = /^(light|switch|fan)\./
const isScene = ({ id }: Entity) => id.startsWith('scene.')

/** The actions that apply in the current state. A partly open cover offers both directions. */
function getActions(entity: Entity): readonly ResourceAction[] {
  const { id, name, state } = entity
  const createAction = (label: string, service: string): ResourceAction => ({
    label,
    title: `${label} ${name}`,
    confirmLabel: `${label} ${name}`,
    tool: 'call_home_service',
    args: { entity: id, service },
    danger: false,
  })
  if (state === 'unavailable') {
    return []
  }
  if (isScene(entity)) {
    return [createAction('Activate', 'turn_on')]
  }
  if (id.startsWith('cover.')) {
    return [
      ...(state === 'open' ? [] : [createAction('Open', 'open_cover')]),
      ...(state === 'closed' ? [] : [createAction('Close', 'close_cover')]),
    ]
  }
  if (!SWITCHABLE_ENTITY.test(id) || (state !== 'on' && state !== 'off')) {
    return []
  }
  const to = state === 'on' ? 'off' : 'on'
  return [createAction(`Turn ${to}`, `turn_${to}`)]
}

/** The state of a scene is the time of its last activation. */
function formatState(entity: Entity): string {
  if (!isScene(entity) || entity.state === 'unavailable') {
    return [entity.state, entity.unit].filter(Boolean).join(' ')
  }
  return entity.state === 'unknown' ? 'never activated' : `activated ${formatTimestamp(entity.state)}`
}

function HomePanels({ home }: { readonly home: HomeView }) {
  const { link, thermostats, locks, entities, unit } = home
  const isAdmin = useHasRole('admin')
  const staleReason = getStaleReason(link)
  const live = link.state === 'online'
  if (link.state === 'none' && home.people.length === 0) {
    return (
      <Notice title="Home Assistant is not connected">
        <p>See and control your thermostats, locks and lights from Jarvis.</p>
        {isAdmin ? (
          <Link className="btn btn-strong" to="/settings/home">
            Connect Home Assistant
          </Link>
        ) : (
          <p>An administrator can connect it under Settings → Home.</p>
        )}
      </Notice>
    )
  }
  return (
    <>
      {staleReason !== null && (
        <Notice title="Showing the last known state" tone="warn">
          <p>{staleReason}</p>
        </Notice>
      )}
      <PresenceList people={home.people} on={home.presence} />
      {locks.length > 0 && <DoorLocks locks={locks} live={live} />}
      {thermostats.length > 0 && <Thermostats thermostats={thermostats} unit={unit} live={live} />}
      {entities.length > 0 && (
        <Panel title="Other entities">
          <ul className="home-rows">
            {entities.map((entity) => (
              <li key={entity.id}>
                <span className="home-name">{entity.name}</span>
                <span>{formatState(entity)}</span>
                {live && <ActionButtons label={`Actions for ${entity.name}`} actions={getActions(entity)} />}
              </li>
            ))}
          </ul>
        </Panel>
      )}
      {live && locks.length + thermostats.length + entities.length === 0 && (
        <Notice title="No exposed entities">
          <p>An administrator can expose entities under Settings → Home.</p>
        </Notice>
      )}
    </>
  )
}
