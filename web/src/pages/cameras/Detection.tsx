import { useState } from 'react'
import { seenAgain } from '../../api/cameras.ts'
import type { CameraView, DetectionView } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hub/useAnswer.ts'
import { capital, moment } from '../../lib/format.ts'
import { Ask } from '../../ui/Ask.tsx'
import { Still } from '../../ui/Still.tsx'
import { Told } from '../../ui/Told.tsx'

export const titleOf = (cameras: readonly CameraView[], camera: string): string =>
  cameras.find(({ name }) => name === camera)?.title ?? camera

const whatOf = ({ name, label }: DetectionView) =>
  name ?? (label === 'person' ? 'An unknown person' : capital(label.replaceAll('_', ' ')))

interface Props {
  readonly seen: DetectionView
  readonly cameras: readonly CameraView[]
}

/** Something that a camera saw; pressed, it is shown whole. */
export function Detection({ seen, cameras }: Props) {
  const [open, setOpen] = useState(false)
  const what = whatOf(seen)
  const where = titleOf(cameras, seen.camera)
  return (
    <li>
      <button type="button" className="still-tile cameras-seen" onClick={() => setOpen(true)}>
        <Still src={seen.thumbnail} alt="" />
        <span className="still-name">{what}</span>
        <span className="cameras-where">
          {where} · <time dateTime={seen.at}>{moment(seen.at)}</time>
          {seen.endedAt === null && ' · still there'}
        </span>
      </button>
      {open && (
        <Ask title={`${what}, ${where}`} onClose={() => setOpen(false)}>
          <div className="cameras-whole">
            <Whole seen={seen} alt={`${what} at ${where}`} />
            <p>
              {moment(seen.at)}
              {seen.endedAt !== null && ` until ${moment(seen.endedAt)}`}
              {seen.zones.length > 0 && ` · ${seen.zones.join(', ')}`}
            </p>
            <button type="button" className="btn" onClick={() => setOpen(false)}>
              Close
            </button>
          </div>
        </Ask>
      )}
    </li>
  )
}

/** The film of it, else its picture, by addresses that are asked for now: the page may have been open for long. */
function Whole({ seen, alt }: { readonly seen: DetectionView; readonly alt: string }) {
  const asked = useAnswer(`detection ${seen.id}`, () => seenAgain(seen))
  return (
    <Told what="the picture" asked={asked} lines={8}>
      {({ thumbnail, snapshot, clip }) =>
        clip !== null ? (
          // biome-ignore lint/a11y/useMediaCaption: cameras write no captions
          <video className="still" src={clip} poster={snapshot ?? thumbnail} controls />
        ) : (
          <Still src={snapshot ?? thumbnail} alt={alt} />
        )
      }
    </Told>
  )
}
