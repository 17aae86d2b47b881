import { useState } from 'react'
import { refreshDetection } from './api.ts'
import type { CameraView, DetectionView } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { capitalize, formatTimestamp } from '../../lib/format.ts'
import { TitledDialog } from '../../components/TitledDialog.tsx'
import { CameraSnapshot } from '../../components/CameraSnapshot.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'

export const getCameraTitle = (cameras: readonly CameraView[], camera: string): string =>
  cameras.find(({ name }) => name === camera)?.title ?? camera

const whatOf = ({ name, label }: DetectionView) =>
  name ?? (label === 'person' ? 'An unknown person' : capitalize(label.replaceAll('_', ' ')))

interface Props {
  readonly seen: DetectionView
  readonly cameras: readonly CameraView[]
}

/** Something that a camera saw; pressed, it is shown whole. */
export function DetectionCard({ seen, cameras }: Props) {
  const [open, setOpen] = useState(false)
  const what = whatOf(seen)
  const where = getCameraTitle(cameras, seen.camera)
  return (
    <li>
      <button type="button" className="still-tile cameras-seen" onClick={() => setOpen(true)}>
        <CameraSnapshot src={seen.thumbnail} alt="" />
        <span className="still-name">{what}</span>
        <span className="cameras-where">
          {where} · <time dateTime={seen.at}>{formatTimestamp(seen.at)}</time>
          {seen.endedAt === null && ' · still there'}
        </span>
      </button>
      {open && (
        <TitledDialog title={`${what}, ${where}`} onClose={() => setOpen(false)}>
          <div className="cameras-whole">
            <Whole seen={seen} alt={`${what} at ${where}`} />
            <p>
              {formatTimestamp(seen.at)}
              {seen.endedAt !== null && ` until ${formatTimestamp(seen.endedAt)}`}
              {seen.zones.length > 0 && ` · ${seen.zones.join(', ')}`}
            </p>
            <button type="button" className="btn" onClick={() => setOpen(false)}>
              Close
            </button>
          </div>
        </TitledDialog>
      )}
    </li>
  )
}

/** The film of it, else its picture, by addresses that are asked for now: the page may have been open for long. */
function Whole({ seen, alt }: { readonly seen: DetectionView; readonly alt: string }) {
  const asked = useAnswer(`detection ${seen.id}`, () => refreshDetection(seen))
  return (
    <QueryBoundary subject="the picture" query={asked} lines={8}>
      {({ thumbnail, snapshot, clip }) =>
        clip !== null ? (
          // biome-ignore lint/a11y/useMediaCaption: cameras write no captions
          <video className="still" src={clip} poster={snapshot ?? thumbnail} controls />
        ) : (
          <CameraSnapshot src={snapshot ?? thumbnail} alt={alt} />
        )
      }
    </QueryBoundary>
  )
}
