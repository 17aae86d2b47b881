import { useDeferredValue, useMemo, useState } from 'react'
import { buildPath } from '../../../lib/urlPath.ts'
import { useCluster } from '../../clusters/store.ts'
import { type HealthFinding, summarizeHealth, useServerHealth } from '../../clusters/healthStore.ts'
import { useLiveStatus } from '../../clusters/liveStatus.ts'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { statusAppearance } from '../../../components/statusAppearance.ts'

const FIRST = 3

export function HealthSummary() {
  const cluster = useCluster((whole) => whole)
  const seen = useDeferredValue(cluster)
  const live = useLiveStatus()
  const [all, setAll] = useState(false)
  const server = useServerHealth(seen?.key)
  const { level, summary: sentence, headline, findings, unlistedCount } = useMemo(
    () => summarizeHealth(seen, live, server),
    [seen, live, server],
  )
  const rest = findings.filter((finding) => finding !== headline)
  const listed = all ? rest : rest.slice(0, FIRST)
  const href = headline?.href
  return (
    <div className="health" data-level={level}>
      <p className="health-sentence" role="status" data-testid="health">
        <StatusIcon {...statusAppearance(level)} />
        {href ? <a href={href}>{sentence}</a> : sentence}
      </p>
      {rest.length > 0 && (
        <ul className="findings">
          {listed.map((finding) => (
            <Row key={`${finding.href} ${finding.text}`} finding={finding} />
          ))}
          {all && seen && unlistedCount > 0 && (
            <li>
              <a href={buildPath('c', seen.key, 'incidents')}>{unlistedCount} more</a>
            </li>
          )}
          {rest.length > FIRST && (
            <li>
              <button type="button" className="findings-more" onClick={() => setAll(!all)}>
                {all ? 'Fewer' : `${rest.length - FIRST + unlistedCount} more`}
              </button>
            </li>
          )}
        </ul>
      )}
    </div>
  )
}

const Row = ({ finding }: { finding: HealthFinding }) => (
  <li>
    <StatusIcon {...statusAppearance(finding.level)} label={finding.level} />
    {finding.href ? <a href={finding.href}>{finding.text}</a> : finding.text}
  </li>
)
