import { Zap } from 'lucide-react'
import type { UpsStatus } from '../../contract/rest.gen.ts'
import { formatDuration } from '../../lib/format.ts'
import { formatWholePercent } from './upsDisplay.ts'
import './ups.css'

interface Props {
  readonly ups: UpsStatus

  /** False for readings that may be out of date. */
  readonly isCurrent: boolean

  /** The charge at which the power plan shuts down. Zero is off. */
  readonly shutdownPercent?: number | undefined
}

function getTone({ ups, isCurrent, shutdownPercent = 0 }: Props) {
  if (!isCurrent || ups.chargePercent === null) {
    return 'unknown'
  }
  if (ups.lowBattery) {
    return 'bad'
  }
  if (ups.state === 'onBattery') {
    return ups.chargePercent <= shutdownPercent ? 'bad' : 'warn'
  }
  return 'ok'
}

export function BatteryGauge(props: Props) {
  const { ups, shutdownPercent = 0 } = props
  const charge = ups.chargePercent === null ? 'Unknown' : formatWholePercent(ups.chargePercent)
  const runtime =
    ups.runtimeSeconds === null ? 'Runtime unknown' : `${formatDuration(ups.runtimeSeconds)} runtime`
  const label = [
    `Battery: ${charge}`,
    ups.charging && 'charging',
    runtime,
    shutdownPercent > 0 && `shutdown at ${shutdownPercent}%`,
  ]
  return (
    <div
      className="battery"
      role="img"
      aria-label={label.filter(Boolean).join(', ')}
      data-tone={getTone(props)}
    >
      <div className="battery-case">
        <div className="battery-cell">
          <span style={{ width: `${Math.min(100, Math.max(0, ups.chargePercent ?? 0))}%` }} />
          {shutdownPercent > 0 && (
            <small className="battery-threshold" style={{ left: `${shutdownPercent}%` }}>
              <span>Shutdown</span>
            </small>
          )}
        </div>
      </div>
      <div>
        <p className="battery-charge">
          {charge} {ups.charging && <Zap size={18} />}
        </p>
        <p className="dim">{runtime}</p>
      </div>
    </div>
  )
}
