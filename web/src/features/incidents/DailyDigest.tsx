import { getLatestDigest } from './api.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { formatTimestamp } from '../../lib/format.ts'

const textOf = (data: unknown): string =>
  typeof data === 'object' && data !== null && 'text' in data ? String(data.text) : ''

/** What the last daily digest said, for whoever has no channel that brings it. */
export function DailyDigest() {
  const last = useAnswer('digest', getLatestDigest).value?.items[0]
  if (!last) {
    return null
  }
  return (
    <section className="panel detail-facts" aria-labelledby="incidents-digest">
      <h2 id="incidents-digest">The last day</h2>
      <p>
        {last.summary} <span className="dim">({formatTimestamp(last.at)})</span>
      </p>
      <p className="incidents-digest">{textOf(last.data)}</p>
    </section>
  )
}
