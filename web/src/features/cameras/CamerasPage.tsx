import { Link } from '@tanstack/react-router'
import { CameraSnapshot } from '../../components/CameraSnapshot.tsx'
import { Page } from '../../components/layout/Page.tsx'
import { PageTabs } from '../../components/layout/PageTabs.tsx'
import { NotFound } from '../../components/status/NotFound.tsx'
import { Notice } from '../../components/status/Notice.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import type { CamerasView, CameraView } from '../../contract/rest.gen.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { useHasRole } from '../auth/store.ts'
import { CameraDetections, DetectionList } from './DetectionList.tsx'
import { FaceList } from './FaceList.tsx'
import { LiveView } from './LiveView.tsx'
import { useCameras } from './useCameras.ts'

import './cameras-page.css'

const EVENTS_TAB = 'seen'
const FACES_TAB = 'faces'

const getCameraStatus = ({ enabled, online }: CameraView) => {
  if (!enabled) {
    return 'stopped'
  }
  if (online === null) {
    return 'unknown'
  }
  return online ? 'online' : 'offline'
}

export default function CamerasPage({ params: { selection } }: PageProps) {
  const query = useCameras()
  const tabs = [
    { title: 'Live', href: '/cameras', current: selection !== EVENTS_TAB && selection !== FACES_TAB },
    { title: 'Events', href: `/cameras/${EVENTS_TAB}`, current: selection === EVENTS_TAB },
    { title: 'Faces', href: `/cameras/${FACES_TAB}`, current: selection === FACES_TAB },
  ]
  return (
    <Page title="Cameras">
      <QueryBoundary subject="cameras" query={query} lines={8}>
        {(view) =>
          view.setUp ? (
            <>
              <PageTabs label="Cameras" tabs={tabs} />
              {view.error !== null && (
                <Notice title="Cameras unavailable" tone="bad">
                  <p>{view.error}</p>
                </Notice>
              )}
              {selection === EVENTS_TAB && <DetectionList cameras={view.cameras} />}
              {selection === FACES_TAB && <FaceList cameras={view.cameras} />}
              {selection !== EVENTS_TAB && selection !== FACES_TAB && (
                <LiveCameras view={view} selectedName={selection ?? null} />
              )}
            </>
          ) : (
            <NoCameras />
          )
        }
      </QueryBoundary>
    </Page>
  )
}

function NoCameras() {
  const isAdmin = useHasRole('admin')
  return (
    <Notice title="No cameras">
      {isAdmin ? (
        <>
          <p>Connect Frigate to view cameras and get visitor alerts.</p>
          <Link className="btn btn-strong" to="/settings/cameras">
            Connect Frigate
          </Link>
        </>
      ) : (
        <p>An administrator can connect Frigate.</p>
      )}
    </Notice>
  )
}

function LiveCameras({
  view,
  selectedName,
}: {
  readonly view: CamerasView
  readonly selectedName: string | null
}) {
  const tick = useClockStore(({ now }) => Math.floor(now / 10_000))
  const camera = view.cameras.find(({ name }) => name === selectedName)
  if (selectedName !== null && !camera && view.cameras.length > 0) {
    return (
      <NotFound subject="camera" href="/cameras" linkLabel="the cameras">
        <p>Frigate has no camera named “{selectedName}”.</p>
      </NotFound>
    )
  }
  if (camera) {
    return (
      <section className="cameras-live" aria-label={camera.title}>
        <h2>
          <StatusIcon {...statusAppearance(getCameraStatus(camera))} label={getCameraStatus(camera)} />{' '}
          {camera.title}
        </h2>
        <LiveView key={camera.name} camera={camera} />
        <p>
          <Link className="link" to="/cameras">
            All cameras
          </Link>
        </p>
        <CameraDetections camera={camera} />
      </section>
    )
  }
  return (
    <ul className="snapshot-grid" aria-label="Cameras">
      {view.cameras.map((item) => (
        <li key={item.name}>
          <Link className="snapshot-tile" to={buildPath('cameras', item.name)}>
            {item.enabled && item.online !== false ? (
              <CameraSnapshot src={item.still} refreshKey={tick} alt="" />
            ) : (
              <span className="camera-image cameras-placeholder">
                {item.enabled ? 'No signal' : 'Disabled'}
              </span>
            )}
            <span className="snapshot-name">
              <StatusIcon {...statusAppearance(getCameraStatus(item))} label={getCameraStatus(item)} />{' '}
              {item.title}
            </span>
          </Link>
        </li>
      ))}
    </ul>
  )
}
