import { useState } from 'react'
import { type DetectionFilter, getDetections } from './api.ts'
import type { CameraView, DetectionPage } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { useOnEvent } from '../activity/events/useOnEvent.ts'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { Select } from '../../components/Select.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { DetectionCard } from './DetectionCard.tsx'

const ALL = ''
const KINDS = [
  [ALL, 'everything'],
  ['person', 'people'],
  ['car', 'cars'],
  ['dog', 'dogs'],
  ['cat', 'cats'],
  ['package', 'packages'],
] as const

/** What the cameras saw, by camera and kind. */
export function DetectionList({ cameras }: { readonly cameras: readonly CameraView[] }) {
  const [filter, setFilter] = useState<DetectionFilter>({ camera: null, label: null })
  const key = `seen ${filter.camera ?? ''} ${filter.label ?? ''}`
  const asked = useAnswer(key, () => getDetections(filter, null))
  return (
    <section className="cameras-part" aria-label="What was seen">
      <div className="cameras-filters">
        <Select
          label="Camera"
          value={filter.camera ?? ALL}
          options={[[ALL, 'all'], ...cameras.map(({ name, title }) => [name, title] as const)]}
          onChange={(camera) => setFilter({ ...filter, camera: camera || null })}
        />
        <Select
          label="What"
          value={filter.label ?? ALL}
          options={KINDS}
          onChange={(label) => setFilter({ ...filter, label: label || null })}
        />
        <button type="button" className="btn" disabled={asked.busy} onClick={asked.reload}>
          {asked.busy ? 'Looking…' : 'Look again'}
        </button>
      </div>
      <QueryBoundary subject="what was seen" query={asked} lines={8}>
        {(newest) => (
          <Pages key={`${key} ${newest.items[0]?.id}`} newest={newest} filter={filter} cameras={cameras} />
        )}
      </QueryBoundary>
    </section>
  )
}

const LAST = 8

/** What one camera saw last. */
export function CameraDetections({ camera }: { readonly camera: CameraView }) {
  const asked = useAnswer(`seen by ${camera.name}`, () => getDetections({ camera: camera.name, label: null }, null))
  useOnEvent(null, ['camera.person', 'camera.face'], asked.reload)
  return (
    <section className="cameras-part" aria-labelledby="seen-there">
      <h2 id="seen-there">Seen here last</h2>
      <QueryBoundary subject="what was seen here" query={asked} lines={3}>
        {({ items }) =>
          items.length === 0 ? (
            <p className="dim">Nothing was seen here yet.</p>
          ) : (
            <ul className="still-grid cameras-small" aria-labelledby="seen-there">
              {items.slice(0, LAST).map((each) => (
                <DetectionCard key={each.id} seen={each} cameras={[camera]} />
              ))}
            </ul>
          )
        }
      </QueryBoundary>
    </section>
  )
}

interface PagesProps {
  readonly newest: DetectionPage
  readonly filter: DetectionFilter
  readonly cameras: readonly CameraView[]
}

function Pages({ newest, filter, cameras }: PagesProps) {
  const { busy, refusal, run } = useOrder()
  const [older, setOlder] = useState<DetectionPage>({ items: [], next: newest.next })
  const all = [...newest.items, ...older.items]
  const more = () =>
    run(async () => {
      const page = await getDetections(filter, older.next)
      setOlder({ items: [...older.items, ...page.items], next: page.next })
    })
  if (all.length === 0) {
    return <p className="dim">Nothing of this kind was seen.</p>
  }
  return (
    <>
      <ul className="still-grid cameras-small" aria-label="Seen, newest first">
        {all.map((each) => (
          <DetectionCard key={each.id} seen={each} cameras={cameras} />
        ))}
      </ul>
      <ErrorMessage error={refusal} />
      {older.next !== null && (
        <button type="button" className="btn" disabled={busy} onClick={() => void more()}>
          {busy ? 'Reading…' : 'Older'}
        </button>
      )}
    </>
  )
}
