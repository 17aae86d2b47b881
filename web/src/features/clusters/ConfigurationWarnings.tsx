import { getConfigurationWarnings } from '../settings/safety/api.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { useInterval } from '../../hooks/useInterval.ts'
import { formatCount } from '../../lib/format.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { Popover } from '../../components/Popover.tsx'
import './configuration-warnings.css'

const RELOAD_INTERVAL_MS = 30_000

/** A banner for administrators about settings and protections that have no effect. */
export default function ConfigurationWarnings() {
  const { value, reload } = useAnswer('configuration-warnings', getConfigurationWarnings)
  useInterval(reload, RELOAD_INTERVAL_MS, true)
  const warnings = [...new Set(value?.warnings ?? [])]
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
        <Popover label="Show all warnings" face="Show all warnings" className="btn">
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
