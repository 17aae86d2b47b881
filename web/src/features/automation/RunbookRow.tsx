import { useMutation, useQueryClient } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { Badge } from '../../components/status/Badge.tsx'
import { ErrorMessage } from '../../components/status/ErrorMessage.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import type { RunbookRun, RunbookView } from '../../contract/rest.gen.ts'
import { formatDuration, formatTimestamp } from '../../lib/format.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { formatToolName } from '../actions/formatTool.ts'
import { useHasRole } from '../auth/store.ts'
import { setRunbookEnabled } from '../problems/api.ts'
import { problemPath } from '../problems/problemDisplay.ts'
import { RunbookDialog } from './RunbookDialog.tsx'
import { formatRunbookName, getRunbookMode } from './runbookDisplay.ts'

export function RunbookRow({
  cluster,
  runbook,
}: {
  readonly cluster: string
  readonly runbook: RunbookView
}) {
  const { name, summary, tool, enabled, coolDownSeconds, runs } = runbook
  const isAdmin = useHasRole('admin')
  const isOperator = useHasRole('operator')
  const client = useQueryClient()
  const [isDialogOpen, setDialogOpen] = useState(false)
  const toggle = useMutation({
    mutationFn: () => setRunbookEnabled(name, cluster, !enabled),
    onSuccess: () => client.invalidateQueries({ queryKey: ['runbooks', cluster] }),
  })
  const title = formatRunbookName(name)
  const mode = getRunbookMode(runbook)
  return (
    <li className="problem">
      <div className="problem-text">
        <p className="inline">
          <b className="problem-title">{title}</b>
          <Badge tone={mode.tone}>{mode.label}</Badge>
        </p>
        <p>{summary}</p>
        <p className="problem-meta">
          Action:{' '}
          <Link className="link" to={buildPath('tools', tool)}>
            {formatToolName(tool)}
          </Link>{' '}
          · Cooldown: {formatDuration(coolDownSeconds)}
        </p>
        {runs.length > 0 && <RecentRuns cluster={cluster} runs={runs} />}
        <ErrorMessage error={toggle.error} />
      </div>
      <div className="inline">
        {isOperator && (
          <button
            type="button"
            className="btn"
            aria-label={`Preview run: ${title}`}
            onClick={() => setDialogOpen(true)}
          >
            Preview run…
          </button>
        )}
        {isAdmin && (
          <button type="button" className="btn" disabled={toggle.isPending} onClick={() => toggle.mutate()}>
            {enabled ? 'Disable' : 'Enable'} <span className="sr-only">{title}</span>
          </button>
        )}
      </div>
      {isDialogOpen && <RunbookDialog cluster={cluster} name={name} onClose={() => setDialogOpen(false)} />}
    </li>
  )
}

const RecentRuns = ({
  cluster,
  runs,
}: {
  readonly cluster: string
  readonly runs: readonly RunbookRun[]
}) => (
  <ul className="problem-meta" aria-label="Recent runs">
    {runs.map(({ incident, name, at, outcome, resolved }) => (
      <li key={`${incident} ${at}`} className="inline">
        {resolved ? (
          <StatusIcon shape="disc" tone="good" label="resolved" />
        ) : (
          <StatusIcon shape="ring" tone="warn" label="not resolved" />
        )}
        <Link className="link" to={problemPath({ cluster, id: incident })}>
          {name}
        </Link>
        {formatTimestamp(at)} · {outcome ?? 'running'}
      </li>
    ))}
  </ul>
)
