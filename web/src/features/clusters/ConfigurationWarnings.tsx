import { useQuery } from '@tanstack/react-query'
import { Popover } from '../../components/overlays/Popover.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { formatCount } from '../../lib/format.ts'
import { getConfigurationWarnings } from './api.ts'
import './configuration-warnings.css'

const RELOAD_INTERVAL_MS = 30_000

/** A banner for administrators about settings and protections that have no effect. */
export default function ConfigurationWarnings() {
  const { data } = useQuery({
    queryKey: ['configurationWarnings'],
    queryFn: () => getConfigurationWarnings(),
    refetchInterval: RELOAD_INTERVAL_MS,
  })
  const warnings = [...new Set(data?.warnings ?? [])]
  if (warnings.length === 0) {
    return null
  }
  return (
    <div className="banner configuration-warnings" data-tone="warn">
      <StatusIcon shape="triangle" tone="warn" />
      <p>
        <strong>{formatCount(warnings.length, 'configuration warning')}.</strong> {warnings[0]}
      </p>
      {warnings.length > 1 && (
        <Popover label="Show all warnings" trigger="Show all warnings" className="btn">
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the list scrolls, so it needs keyboard focus */}
          <ul className="configuration-warning-list" tabIndex={0}>
            {warnings.map((warning) => (
              <li key={warning}>{warning}</li>
            ))}
          </ul>
        </Popover>
      )}
    </div>
  )
}
