import { getRunbooks, setRunbookEnabled } from '../incidents/api.ts'
import type { PageProps } from '../../lib/pageDefinition.ts'
import type { RunbookRun, RunbookView } from '../../contract/rest.gen.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { useOrder } from '../../hooks/useOrder.ts'
import { capitalize, formatDuration, formatTimestamp } from '../../lib/format.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { useCluster } from '../clusters/store.ts'
import { useHasRole } from '../auth/store.ts'
import { useOnEvent } from '../activity/events/useOnEvent.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'
import { Switch } from '../../components/Switch.tsx'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { RunbookDryRun } from './RunbookDryRun.tsx'
import './runbooks.css'

/** What can be cured without a person, how far that may go, and what it did. */
export default function RunbooksPage({ cluster }: PageProps) {
  const home = useCluster((whole) => whole.header.name)
  useDocumentTitle('Runbooks', home)
  const asked = useAnswer(`runbooks ${cluster}`, () => getRunbooks(cluster))
  useOnEvent(cluster, ['incident.', 'monitor.'], asked.reload)
  return (
    <article className="detail">
      <header className="detail-head">
        <h1>Runbooks</h1>
        <a className="detail-link" href={buildPath('c', cluster, 'incidents')}>
          Incidents
        </a>
      </header>
      <QueryBoundary subject="the runbooks" query={asked} lines={8}>
        {(all) =>
          all.map((each) => <One key={each.name} cluster={cluster} runbook={each} onDone={asked.reload} />)
        }
      </QueryBoundary>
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
  const admin = useHasRole('admin')
  const operator = useHasRole('operator')
  const { busy, refusal, run } = useOrder()
  const turn = (on: boolean) =>
    run(async () => {
      await setRunbookEnabled(name, cluster, on)
      onDone()
    })
  return (
    <section className="panel detail-facts" aria-labelledby={`runbook-${name}`}>
      <div className="detail-title">
        <h2 id={`runbook-${name}`}>{capitalize(name.replaceAll('-', ' '))}</h2>
        {admin && (
          <Switch
            label={`Use ${name.replaceAll('-', ' ')}`}
            checked={enabled}
            disabled={busy}
            onChange={(on) => void turn(on)}
          />
        )}
      </div>
      <ErrorMessage error={refusal} />
      <p>
        {summary} {standing(runbook)}
      </p>
      <p className="dim">
        By{' '}
        <a className="detail-link" href={buildPath('tools', tool)}>
          {tool}
        </a>
        , at most every {formatDuration(coolDownSeconds)}.
      </p>
      {operator && <RunbookDryRun cluster={cluster} runbook={runbook} />}
      {runs.length > 0 && <Runs cluster={cluster} all={runs} />}
    </section>
  )
}

const Runs = ({ cluster, all }: { readonly cluster: string; readonly all: readonly RunbookRun[] }) => (
  <ul className="runbook-runs" aria-label="What it did">
    {all.map(({ incident, name, at, outcome, resolved }) => (
      <li key={`${incident} ${at}`}>
        <StatusIcon shape={resolved ? 'disc' : 'ring'} tone={resolved ? 'good' : 'warn'} />
        <a className="detail-link" href={buildPath('c', cluster, 'incidents', incident)}>
          {name}
        </a>
        <span className="dim">
          {formatTimestamp(at)} · {outcome ?? 'under way'}
        </span>
      </li>
    ))}
  </ul>
)
