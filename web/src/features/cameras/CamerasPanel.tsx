import { useCameras } from './useCameras.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useClockStore } from '../../lib/clockStore.ts'
import { useHasRole } from '../auth/store.ts'
import { CameraSnapshot } from '../../components/CameraSnapshot.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import './cameras-panel.css'

const SHOWN = 4

/** What the first cameras see, entrances before the others. */
export default function CamerasPanel() {
  const asked = useCameras()
  const admin = useHasRole('admin')
  const tick = useClockStore(({ now }) => Math.floor(now / 20_000))
  return (
    <QueryBoundary subject="the cameras" query={asked} lines={2}>
      {({ setUp, trouble, cameras }) => {
        const seen = cameras.filter(({ enabled, online }) => enabled && online !== false)
        const shown = [...seen].sort((a, b) => Number(b.entrance) - Number(a.entrance)).slice(0, SHOWN)
        if (!setUp) {
          return (
            <p className="cameras-none">
              No cameras are set up.{' '}
              {admin && (
                <a className="btn btn-bare" href="/settings/cameras">
                  Connect Frigate
                </a>
              )}
            </p>
          )
        }
        if (shown.length === 0) {
          return <p className="cameras-none">{trouble ?? 'No pictures come from any camera.'}</p>
        }
        return (
          <ul className="still-grid cameras-shown">
            {shown.map(({ name, title, still }) => (
              <li key={name}>
                <a className="still-tile" href={buildPath('cameras', name)}>
                  <CameraSnapshot src={still} refreshKey={tick} alt="" />
                  <span className="still-name">{title}</span>
                </a>
              </li>
            ))}
          </ul>
        )
      }}
    </QueryBoundary>
  )
}
