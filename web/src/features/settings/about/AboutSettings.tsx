import { useShallow } from 'zustand/react/shallow'
import { getServerHealth } from '../../activity/events/api.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { formatBytes, capitalize, formatTime, formatMilliseconds } from '../../../lib/format.ts'
import { useClusterStore } from '../../clusters/store.ts'
import { DescriptionList } from '../../../components/DescriptionList.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { statusAppearance } from '../../../components/statusAppearance.ts'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'

export default function AboutSettings() {
  const asked = useAnswer('health', getServerHealth)
  const keys = useClusterStore(useShallow(({ clusters: all }) => Object.keys(all).sort()))
  return (
    <>
      <section className="settings-block" aria-labelledby="health-title">
        <h2 id="health-title">Health</h2>
        <QueryBoundary subject="checks" query={asked}>
          {(report) => (
            <>
              <ul className="rows" aria-label="Checks">
                {report.checks.map((check) => (
                  <li key={check.name}>
                    <div className="row-main">
                      <b>
                        <StatusIcon {...statusAppearance(check.status)} label={check.status} /> {capitalize(check.name)}
                      </b>
                      <span className="row-about">{check.description ?? check.status}</span>
                    </div>
                    <span className="mono dim">{formatMilliseconds(check.milliseconds)}</span>
                  </li>
                ))}
              </ul>
              <div className="form-buttons">
                <button type="button" className="btn" disabled={asked.busy} onClick={asked.reload}>
                  {asked.busy ? 'Checking…' : 'Check again'}
                </button>
                <span className="dim">checked at {formatTime(report.checkedAt)}</span>
              </div>
            </>
          )}
        </QueryBoundary>
      </section>
      <section className="settings-block" aria-labelledby="load-title">
        <h2 id="load-title">Own load</h2>
        <p>What watching asks of Proxmox, over the last minute.</p>
        {keys.map((key) => (
          <OwnLoad key={key} cluster={key} />
        ))}
        {keys.length === 0 && <p className="dim">Nothing is being watched.</p>}
      </section>
      <section className="settings-block" aria-labelledby="program-title">
        <h2 id="program-title">Program</h2>
        <DescriptionList
          rows={[
            ['Version', String(import.meta.env.VITE_VERSION)],
            [
              'Interface for scripts',
              <a key="docs" className="detail-link" href="/docs">
                reference
              </a>,
            ],
          ]}
        />
      </section>
    </>
  )
}

function OwnLoad({ cluster }: { cluster: string }) {
  const header = useClusterStore(({ clusters: all }) => all[cluster]?.header ?? null)
  const load = header?.observer
  return (
    <div className="settings-load">
      <h3>{header?.name ?? cluster}</h3>
      <DescriptionList
        rows={[
          ['Calls', load ? `${Math.round(load.callsPerMinute)} / min` : null],
          ['Received', load ? `${formatBytes(load.bytesPerMinute)} / min` : null],
          ['Answer time', load?.answerMilliseconds == null ? null : formatMilliseconds(load.answerMilliseconds)],
          ['Cadence', header ? `${header.cadenceSeconds} s` : null],
          ['Proxmox VE', header?.version ?? null],
        ]}
      />
    </div>
  )
}
