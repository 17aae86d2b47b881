import { useDeferredValue, useMemo, useState } from 'react'
import { path } from '../../lib/match.ts'
import { useCluster } from '../../stores/clusters.ts'
import { type Finding, judgeHealth, useServerHealth } from '../../stores/health.ts'
import { useLive } from '../../stores/live.ts'
import { Mark } from '../../ui/Mark.tsx'
import { look } from '../../ui/states.ts'

const FIRST = 3

export function HealthLine() {
  const cluster = useCluster((whole) => whole)
  const seen = useDeferredValue(cluster)
  const live = useLive()
  const [all, setAll] = useState(false)
  const server = useServerHealth(seen?.key)
  const { level, sentence, headline, findings, unlistedCount } = useMemo(
    () => judgeHealth(seen, live, server),
    [seen, live, server],
  )
  const rest = findings.filter((finding) => finding !== headline)
  const listed = all ? rest : rest.slice(0, FIRST)
  const href = headline?.href
  return (
    <div className="health" data-level={level}>
      <p className="health-sentence" role="status" data-testid="health">
        <Mark {...look(level)} />
        {href ? <a href={href}>{sentence}</a> : sentence}
      </p>
      {rest.length > 0 && (
        <ul className="findings">
          {listed.map((finding) => (
            <Row key={`${finding.href} ${finding.text}`} finding={finding} />
          ))}
          {all && seen && unlistedCount > 0 && (
            <li>
              <a href={path('c', seen.key, 'incidents')}>{unlistedCount} more</a>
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

const Row = ({ finding }: { finding: Finding }) => (
  <li>
    <Mark {...look(finding.level)} label={finding.level} />
    {finding.href ? <a href={finding.href}>{finding.text}</a> : finding.text}
  </li>
)
