import { runbooks, switchRunbook } from '../../api/monitoring.ts'
import type { PageProps } from '../../app/page.ts'
import type { RunbookRun, RunbookView } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hub/useAnswer.ts'
import { useOrder } from '../../hub/useOrder.ts'
import { capital, duration, moment } from '../../lib/format.ts'
import { path } from '../../lib/match.ts'
import { useTitle } from '../../lib/title.ts'
import { useCluster } from '../../stores/clusters.ts'
import { useMay } from '../../stores/session.ts'
import { useHappened } from '../../stores/useHappened.ts'
import { Mark } from '../../ui/Mark.tsx'
import { Refused } from '../../ui/Refused.tsx'
import { Switch } from '../../ui/Switch.tsx'
import { Told } from '../../ui/Told.tsx'
import { Try } from './Try.tsx'
import './runbooks.css'

/** What can be cured without a person, how far that may go, and what it did. */
export default function RunbooksPage({ cluster }: PageProps) {
  const home = useCluster((whole) => whole.header.name)
  useTitle('Runbooks', home)
  const asked = useAnswer(`runbooks ${cluster}`, () => runbooks(cluster))
  useHappened(cluster, ['incident.', 'monitor.'], asked.reload)
  return (
    <article className="detail">
      <header className="detail-head">
        <h1>Runbooks</h1>
        <a className="detail-link" href={path('c', cluster, 'incidents')}>
          Incidents
        </a>
      </header>
      <Told what="the runbooks" asked={asked} lines={8}>
        {(all) =>
          all.map((each) => <One key={each.name} cluster={cluster} runbook={each} onDone={asked.reload} />)
        }
      </Told>
    </article>
  )
}

interface Props {
  readonly cluster: string
  readonly runbook: RunbookView
  readonly onDone: () => void
}

const ASKS = 2

function standing({ enabled, needs, level }: RunbookView): string {
  if (!enabled) {
    return 'It is switched off here.'
  }
  if (level < ASKS) {
    return 'It does nothing here: this cluster is only watched.'
  }
  return needs > ASKS && level >= needs ? 'It acts by itself here.' : 'It asks first here.'
}

function One({ cluster, runbook, onDone }: Props) {
  const { name, summary, tool, enabled, coolDownSeconds, runs } = runbook
  const admin = useMay('admin')
  const operator = useMay('operator')
  const { busy, refusal, run } = useOrder()
  const turn = (on: boolean) =>
    run(async () => {
      await switchRunbook(name, cluster, on)
      onDone()
    })
  return (
    <section className="panel detail-facts" aria-labelledby={`runbook-${name}`}>
      <div className="detail-title">
        <h2 id={`runbook-${name}`}>{capital(name.replaceAll('-', ' '))}</h2>
        {admin && (
          <Switch
            label={`Use ${name.replaceAll('-', ' ')}`}
            on={enabled}
            disabled={busy}
            onTurn={(on) => void turn(on)}
          />
        )}
      </div>
      <Refused refusal={refusal} />
      <p>
        {summary} {standing(runbook)}
      </p>
      <p className="dim">
        By{' '}
        <a className="detail-link" href={path('tools', tool)}>
          {tool}
        </a>
        , at most every {duration(coolDownSeconds)}.
      </p>
      {operator && <Try cluster={cluster} runbook={runbook} />}
      {runs.length > 0 && <Runs cluster={cluster} all={runs} />}
    </section>
  )
}

const Runs = ({ cluster, all }: { readonly cluster: string; readonly all: readonly RunbookRun[] }) => (
  <ul className="runbook-runs" aria-label="What it did">
    {all.map(({ incident, name, at, outcome, resolved }) => (
      <li key={`${incident} ${at}`}>
        <Mark shape={resolved ? 'disc' : 'ring'} tone={resolved ? 'good' : 'warn'} />
        <a className="detail-link" href={path('c', cluster, 'incidents', incident)}>
          {name}
        </a>
        <span className="dim">
          {moment(at)} · {outcome ?? 'under way'}
        </span>
      </li>
    ))}
  </ul>
)
