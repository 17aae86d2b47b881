import { useQuery } from '@tanstack/react-query'
import { Panel } from '../../components/Panel.tsx'
import { formatTimestamp } from '../../lib/format.ts'
import { getLatestDigest } from './api.ts'

const getDigestText = (data: unknown): string =>
  typeof data === 'object' && data !== null && 'text' in data ? String(data.text) : ''

/** The latest daily digest, for users without a notification channel. */
export function DailyDigest() {
  const digest = useQuery({ queryKey: ['digest'], queryFn: getLatestDigest }).data?.items[0]
  if (!digest) {
    return null
  }
  return (
    <Panel title="Daily digest">
      <p>
        {digest.summary} <span className="dim">({formatTimestamp(digest.at)})</span>
      </p>
      <p className="incident-digest">{getDigestText(digest.data)}</p>
    </Panel>
  )
}
