import type { PageProps } from '../../app/page.ts'
import type { CamerasView, CameraView } from '../../contract/rest.gen.ts'
import { useCameras } from '../../hub/cameras.ts'
import { path } from '../../lib/match.ts'
import { useTitle } from '../../lib/title.ts'
import { LiveView } from '../../parts/cameras/LiveView.tsx'
import { useClock } from '../../stores/clock.ts'
import { useMay } from '../../stores/session.ts'
import { Mark } from '../../ui/Mark.tsx'
import { NoSuch } from '../../ui/NoSuch.tsx'
import { Notice } from '../../ui/Notice.tsx'
import { Still } from '../../ui/Still.tsx'
import { SubTabs } from '../../ui/SubTabs.tsx'
import { look } from '../../ui/states.ts'
import { Told } from '../../ui/Told.tsx'
import { Faces } from './Faces.tsx'
import { Seen, SeenThere } from './Seen.tsx'
import '../../ui/detail.css'
import './cameras.css'

const SEEN = 'seen'
const FACES = 'faces'

const stateOf = ({ enabled, online }: CameraView) => {
  if (!enabled) {
    return 'stopped'
  }
  return online === null ? 'unknown' : online ? 'online' : 'offline'
}

export default function CamerasPage({ params: { what } }: PageProps) {
  useTitle(what === SEEN || what === FACES ? `Cameras: ${what}` : 'Cameras')
  const asked = useCameras()
  const tabs = [
    { title: 'Now', href: '/cameras', current: what !== SEEN && what !== FACES },
    { title: 'What was seen', href: `/cameras/${SEEN}`, current: what === SEEN },
    { title: 'Faces', href: `/cameras/${FACES}`, current: what === FACES },
  ]
  return (
    <article className="detail cameras">
      <header className="detail-head">
        <h1>Cameras</h1>
      </header>
      <Told what="the cameras" asked={asked} lines={8}>
        {(view) =>
          view.setUp ? (
            <>
              <SubTabs label="Cameras" tabs={tabs} />
              {view.trouble !== null && (
                <Notice title="The cameras cannot be seen" tone="bad">
                  <p>{view.trouble}</p>
                </Notice>
              )}
              {what === SEEN && <Seen cameras={view.cameras} />}
              {what === FACES && <Faces cameras={view.cameras} />}
              {what !== SEEN && what !== FACES && <Now view={view} chosen={what ?? null} />}
            </>
          ) : (
            <None />
          )
        }
      </Told>
    </article>
  )
}

function None() {
  const admin = useMay('admin')
  return (
    <Notice title="No cameras are set up">
      {admin ? (
        <>
          <p>Jarvis shows the cameras of Frigate, and tells you who is at the door.</p>
          <a className="btn btn-strong" href="/settings/cameras">
            Connect Frigate
          </a>
        </>
      ) : (
        <p>An administrator can connect Frigate.</p>
      )}
    </Notice>
  )
}

function Now({ view, chosen }: { readonly view: CamerasView; readonly chosen: string | null }) {
  const tick = useClock(({ now }) => Math.floor(now / 10_000))
  const camera = view.cameras.find(({ name }) => name === chosen)
  if (chosen !== null && !camera && view.cameras.length > 0) {
    return (
      <NoSuch what="camera" href="/cameras" to="the cameras">
        <p>There is no camera “{chosen}” in Frigate.</p>
      </NoSuch>
    )
  }
  if (camera) {
    return (
      <section className="cameras-live" aria-label={camera.title}>
        <h2>
          <Mark {...look(stateOf(camera))} label={stateOf(camera)} /> {camera.title}
        </h2>
        <LiveView key={camera.name} camera={camera} />
        <p>
          <a className="detail-link" href="/cameras">
            All cameras
          </a>
        </p>
        <SeenThere camera={camera} />
      </section>
    )
  }
  return (
    <ul className="still-grid" aria-label="Cameras">
      {view.cameras.map((each) => (
        <li key={each.name}>
          <a className="still-tile" href={path('cameras', each.name)}>
            {each.enabled && each.online !== false ? (
              <Still src={each.still} at={tick} alt="" />
            ) : (
              <span className="still cameras-dark">{each.enabled ? 'No pictures' : 'Switched off'}</span>
            )}
            <span className="still-name">
              <Mark {...look(stateOf(each))} label={stateOf(each)} /> {each.title}
            </span>
          </a>
        </li>
      ))}
    </ul>
  )
}
