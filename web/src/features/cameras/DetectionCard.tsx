import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { CameraSnapshot } from '../../components/CameraSnapshot.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { CameraView, DetectionView } from '../../contract/rest.gen.ts'
import { capitalize, formatTimestamp } from '../../lib/format.ts'
import { refreshDetection } from './api.ts'

export const getCameraTitle = (cameras: readonly CameraView[], camera: string): string =>
  cameras.find(({ name }) => name === camera)?.title ?? camera

const getDetectionLabel = ({ name, label }: DetectionView) =>
  name ?? (label === 'person' ? 'Unknown person' : capitalize(label.replaceAll('_', ' ')))

interface Props {
  readonly detection: DetectionView
  readonly cameras: readonly CameraView[]
}

/** A thumbnail that opens the full recording. */
export function DetectionCard({ detection, cameras }: Props) {
  const [open, setOpen] = useState(false)
  const title = getDetectionLabel(detection)
  const cameraTitle = getCameraTitle(cameras, detection.camera)
  return (
    <li>
      <button type="button" className="snapshot-tile cameras-event" onClick={() => setOpen(true)}>
        <CameraSnapshot src={detection.thumbnail} alt="" />
        <span className="snapshot-name">{title}</span>
        <span className="cameras-caption">
          {cameraTitle} · <time dateTime={detection.at}>{formatTimestamp(detection.at)}</time>
          {detection.endedAt === null && ' · in progress'}
        </span>
      </button>
      {open && (
        <TitledDialog title={`${title}, ${cameraTitle}`} onClose={() => setOpen(false)}>
          <div className="cameras-full-image">
            <Recording detection={detection} alt={`${title} at ${cameraTitle}`} />
            <p>
              {formatTimestamp(detection.at)}
              {detection.endedAt !== null && ` until ${formatTimestamp(detection.endedAt)}`}
              {detection.zones.length > 0 && ` · ${detection.zones.join(', ')}`}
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

/** The clip, or else the snapshot. Loads new URLs, because those in the list may have expired. */
function Recording({ detection, alt }: { readonly detection: DetectionView; readonly alt: string }) {
  const query = useQuery({
    queryKey: ['detection', null, detection.id],
    queryFn: () => refreshDetection(detection),
    staleTime: Infinity,
    gcTime: 0,
  })
  return (
    <QueryBoundary subject="the recording" query={query} lines={8}>
      {({ thumbnail, snapshot, clip }) =>
        clip !== null ? (
          // biome-ignore lint/a11y/useMediaCaption: camera clips have no captions
          <video className="camera-image" src={clip} poster={snapshot ?? thumbnail} controls />
        ) : (
          <CameraSnapshot src={snapshot ?? thumbnail} alt={alt} />
        )
      }
    </QueryBoundary>
  )
}
