import { useQuery } from '@tanstack/react-query'
import { CameraSnapshot } from '../../components/CameraSnapshot.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { CameraView, FaceView } from '../../contract/rest.gen.ts'
import { formatCount, formatTimestamp } from '../../lib/format.ts'
import { getFaces } from './api.ts'
import { DetectionCard, getCameraTitle } from './DetectionCard.tsx'

/** Known people with their last sighting, and recent unknown people. */
export function FaceList({ cameras }: { readonly cameras: readonly CameraView[] }) {
  const query = useQuery({ queryKey: ['faces'], queryFn: getFaces, gcTime: 0 })
  return (
    <QueryBoundary subject="faces" query={query} lines={6}>
      {({ kept: isEnabled, known, unknown }) =>
        isEnabled ? (
          <>
            <section className="cameras-section" aria-labelledby="cameras-known">
              <h2 id="cameras-known">Known people</h2>
              {known.length === 0 && (
                <p className="dim">No known faces. Add them in Frigate’s Face Library.</p>
              )}
              <ul className="snapshot-grid cameras-small">
                {known.map((face) => (
                  <KnownFace key={face.name} face={face} cameras={cameras} />
                ))}
              </ul>
            </section>
            <section className="cameras-section" aria-labelledby="cameras-unknown">
              <h2 id="cameras-unknown">Unknown people</h2>
              {unknown.length === 0 && <p className="dim">No recent unknown people</p>}
              <ul className="snapshot-grid cameras-small">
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
  face: { name, imageCount, last },
  cameras,
}: {
  readonly face: FaceView
  readonly cameras: readonly CameraView[]
}) => (
  <li className="snapshot-tile">
    {last ? (
      <CameraSnapshot src={last.thumbnail} alt="" />
    ) : (
      <span className="camera-image cameras-placeholder">No recent detections</span>
    )}
    <span className="snapshot-name">{name}</span>
    <span className="cameras-caption">
      {last ? `${getCameraTitle(cameras, last.camera)} · ${formatTimestamp(last.at)}` : ''}
      {imageCount !== null && !last && formatCount(imageCount, 'training image')}
    </span>
  </li>
)
