import { useCameras } from '../../hub/cameras.ts'
import { path } from '../../lib/match.ts'
import { useClock } from '../../stores/clock.ts'
import { useMay } from '../../stores/session.ts'
import { Still } from '../../ui/Still.tsx'
import { Told } from '../../ui/Told.tsx'
import './cameras-panel.css'

const SHOWN = 4

/** What the first cameras see, entrances before the others. */
export default function Cameras() {
  const asked = useCameras()
  const admin = useMay('admin')
  const tick = useClock(({ now }) => Math.floor(now / 20_000))
  return (
    <Told what="the cameras" asked={asked} lines={2}>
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
                <a className="still-tile" href={path('cameras', name)}>
                  <Still src={still} at={tick} alt="" />
                  <span className="still-name">{title}</span>
                </a>
              </li>
            ))}
          </ul>
        )
      }}
    </Told>
  )
}
