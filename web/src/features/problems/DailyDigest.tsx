import { useQuery } from '@tanstack/react-query'
import { formatTimestamp } from '../../lib/format.ts'
import { getLatestDigest } from './api.ts'
import { CollapsedSection } from './CollapsedSection.tsx'

const getDigestText = (data: unknown): string =>
  typeof data === 'object' && data !== null && 'text' in data ? String(data.text) : ''

/** The latest daily digest, for users without a notification channel. */
export function DailyDigest() {
  const digest = useQuery({ queryKey: ['digest'], queryFn: getLatestDigest }).data?.items[0]
  if (!digest) {
    return null
  }
  return (
    <CollapsedSection title="Daily digest">
      <p>
        {digest.summary} <span className="dim">({formatTimestamp(digest.at)})</span>
      </p>
      <p className="problem-digest">{getDigestText(digest.data)}</p>
    </CollapsedSection>
  )
}
