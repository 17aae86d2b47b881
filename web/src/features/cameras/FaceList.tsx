import { getFaces } from './api.ts'
import type { CameraView, FaceView } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { formatCount, formatTimestamp } from '../../lib/format.ts'
import { CameraSnapshot } from '../../components/CameraSnapshot.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { DetectionCard, getCameraTitle } from './DetectionCard.tsx'

/** Who is known and where they were last, and who was not recognized. */
export function FaceList({ cameras }: { readonly cameras: readonly CameraView[] }) {
  const asked = useAnswer('faces', getFaces)
  return (
    <QueryBoundary subject="the faces" query={asked} lines={6}>
      {({ kept, known, unknown }) =>
        kept ? (
          <>
            <section className="cameras-part" aria-labelledby="cameras-known">
              <h2 id="cameras-known">Known</h2>
              {known.length === 0 && (
                <p className="dim">Frigate knows no face yet. Teach it some there, under Face library.</p>
              )}
              <ul className="still-grid cameras-small">
                {known.map((face) => (
                  <Known key={face.name} face={face} cameras={cameras} />
                ))}
              </ul>
            </section>
            <section className="cameras-part" aria-labelledby="cameras-unknown">
              <h2 id="cameras-unknown">Not recognized</h2>
              {unknown.length === 0 && <p className="dim">Nobody unknown was seen lately.</p>}
              <ul className="still-grid cameras-small">
                {unknown.map((seen) => (
                  <DetectionCard key={seen.id} seen={seen} cameras={cameras} />
                ))}
              </ul>
            </section>
          </>
        ) : (
          <p>Faces are not read: an administrator has switched that off.</p>
        )
      }
    </QueryBoundary>
  )
}

const Known = ({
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
      <span className="still cameras-dark">Not seen lately</span>
    )}
    <span className="still-name">{name}</span>
    <span className="cameras-where">
      {last ? `${getCameraTitle(cameras, last.camera)} · ${formatTimestamp(last.at)}` : ''}
      {pictures !== null && !last && `known from ${formatCount(pictures, 'picture')}`}
    </span>
  </li>
)
