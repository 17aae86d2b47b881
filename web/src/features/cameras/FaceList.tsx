import { useQuery } from '@tanstack/react-query'
import { CameraSnapshot } from '../../components/CameraSnapshot.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import type { CameraView, FaceView } from '../../contract/rest.gen.ts'
import { formatCount, formatTimestamp } from '../../lib/format.ts'
import { getFaces } from './api.ts'
import { DetectionCard, getCameraTitle } from './DetectionCard.tsx'

/** Known people with their last sighting, and recent unknown people. */
export function FaceList({ cameras }: { readonly cameras: readonly CameraView[] }) {
  const query = useQuery({ queryKey: ['faces'], queryFn: getFaces, gcTime: 0 })
  return (
    <QueryBoundary subject="faces" query={query} lines={6}>
      {({ kept, known, unknown }) =>
        kept ? (
          <>
            <section className="cameras-part" aria-labelledby="cameras-known">
              <h2 id="cameras-known">Known people</h2>
              {known.length === 0 && (
                <p className="dim">No known faces. Add them in Frigate’s Face Library.</p>
              )}
              <ul className="still-grid cameras-small">
                {known.map((face) => (
                  <KnownFace key={face.name} face={face} cameras={cameras} />
                ))}
              </ul>
            </section>
            <section className="cameras-part" aria-labelledby="cameras-unknown">
              <h2 id="cameras-unknown">Unknown people</h2>
              {unknown.length === 0 && <p className="dim">No recent unknown people</p>}
              <ul className="still-grid cameras-small">
                {unknown.map((detection) => (
                  <DetectionCard key={detection.id} detection={detection} cameras={cameras} />
                ))}
              </ul>
            </section>
          </>
        ) : (
          <p>An administrator has turned off face recognition.</p>
        )
      }
    </QueryBoundary>
  )
}

const KnownFace = ({
  face: { name, pictures, last },
  cameras,
}: {
  readonly face: FaceView
  readonly cameras: readonly CameraView[]
}) => (
  <li className="still-tile">
    {last ? (
      <CameraSnapshot src={last.thumbnail} alt="" />
    ) : (
      <span className="still cameras-dark">No recent detections</span>
    )}
    <span className="still-name">{name}</span>
    <span className="cameras-where">
      {last ? `${getCameraTitle(cameras, last.camera)} · ${formatTimestamp(last.at)}` : ''}
      {pictures !== null && !last && formatCount(pictures, 'training image')}
    </span>
  </li>
)
