import type { PageProps } from '../../lib/pageDefinition.ts'
import type { CamerasView, CameraView } from '../../contract/rest.gen.ts'
import { useCameras } from './useCameras.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { LiveView } from './LiveView.tsx'
import { useClockStore } from '../../lib/clockStore.ts'
import { useHasRole } from '../auth/store.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { NotFound } from '../../components/NotFound.tsx'
import { Notice } from '../../components/Notice.tsx'
import { CameraSnapshot } from '../../components/CameraSnapshot.tsx'
import { PageTabs } from '../../components/PageTabs.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { FaceList } from './FaceList.tsx'
import { DetectionList, CameraDetections } from './DetectionList.tsx'
import '../../components/detail.css'
import './cameras-page.css'

const SEEN = 'seen'
const FACES = 'faces'

const stateOf = ({ enabled, online }: CameraView) => {
  if (!enabled) {
    return 'stopped'
  }
  return online === null ? 'unknown' : online ? 'online' : 'offline'
}

export default function CamerasPage({ params: { what } }: PageProps) {
  useDocumentTitle(what === SEEN || what === FACES ? `Cameras: ${what}` : 'Cameras')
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
      <QueryBoundary subject="the cameras" query={asked} lines={8}>
        {(view) =>
          view.setUp ? (
            <>
              <PageTabs label="Cameras" tabs={tabs} />
              {view.trouble !== null && (
                <Notice title="The cameras cannot be seen" tone="bad">
                  <p>{view.trouble}</p>
                </Notice>
              )}
              {what === SEEN && <DetectionList cameras={view.cameras} />}
              {what === FACES && <FaceList cameras={view.cameras} />}
              {what !== SEEN && what !== FACES && <Now view={view} chosen={what ?? null} />}
            </>
          ) : (
            <None />
          )
        }
      </QueryBoundary>
    </article>
  )
}

function None() {
  const admin = useHasRole('admin')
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
  const tick = useClockStore(({ now }) => Math.floor(now / 10_000))
  const camera = view.cameras.find(({ name }) => name === chosen)
  if (chosen !== null && !camera && view.cameras.length > 0) {
    return (
      <NotFound subject="camera" href="/cameras" linkLabel="the cameras">
        <p>There is no camera “{chosen}” in Frigate.</p>
      </NotFound>
    )
  }
  if (camera) {
    return (
      <section className="cameras-live" aria-label={camera.title}>
        <h2>
          <StatusIcon {...statusAppearance(stateOf(camera))} label={stateOf(camera)} /> {camera.title}
        </h2>
        <LiveView key={camera.name} camera={camera} />
        <p>
          <a className="detail-link" href="/cameras">
            All cameras
          </a>
        </p>
        <CameraDetections camera={camera} />
      </section>
    )
  }
  return (
    <ul className="still-grid" aria-label="Cameras">
      {view.cameras.map((each) => (
        <li key={each.name}>
          <a className="still-tile" href={buildPath('cameras', each.name)}>
            {each.enabled && each.online !== false ? (
              <CameraSnapshot src={each.still} refreshKey={tick} alt="" />
            ) : (
              <span className="still cameras-dark">{each.enabled ? 'No pictures' : 'Switched off'}</span>
            )}
            <span className="still-name">
              <StatusIcon {...statusAppearance(stateOf(each))} label={stateOf(each)} /> {each.title}
            </span>
          </a>
        </li>
      ))}
    </ul>
  )
}
