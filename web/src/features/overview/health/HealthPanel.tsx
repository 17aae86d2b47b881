import { Link } from '@tanstack/react-router'
import { Fragment } from 'react'
import { Panel } from '../../../components/layout/Panel.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../../components/status/statusAppearance.ts'
import type { Problem } from '../../../contract/rest.gen.ts'
import { formatCount } from '../../../lib/format.ts'
import { scopedPath } from '../../../lib/routing/paths.ts'
import { buildPath } from '../../../lib/routing/urlPath.ts'
import { useHasWholeClusters } from '../../auth/store.ts'
import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'
import { UntestedVersionNotice } from '../../nodes/UntestedVersionNotice.tsx'
import { ProblemRow } from '../../problems/ProblemRow.tsx'
import { formatProblemCount } from '../../problems/problemDisplay.ts'
import { useProblems } from '../../problems/useProblems.ts'
import type { PanelProps } from '../panelProps.ts'
import { getCombinedHeadline, getHeadline, sortWorstFirst } from './headline.ts'
import { selectNotices } from './selectNotices.ts'
import './health.css'

const MAX_PROBLEMS = 4
const MAX_NOTICES = 3

export function HealthPanel({ scope, clusters }: PanelProps) {
  const { level, label, text } = getCombinedHeadline(clusters)
  const { data, isError } = useProblems(scope)
  const { items = [], count = 0 } = data ?? {}
  const shown = items.slice(0, MAX_PROBLEMS)
  const single = clusters.length === 1 ? clusters[0] : undefined
  // The summary of a live cluster with problems would only repeat the list.
  const isTextListed = count > 0 && single?.live === 'live' && level !== 'unknown'
  const canFix = ({ cluster }: Problem) =>
    clusters.every(({ key, live }) => key !== cluster || live === 'live')
  return (
    <Panel
      title="Health"
      className={`overview-health health-${level} ${level === 'warning' || level === 'critical' ? 'card-alert' : ''}`}
      link={{ label: 'All problems', to: scopedPath(scope, 'problems') }}
    >
      <div data-testid="health" data-level={level}>
        <p className="health-headline" role="status">
          <span className="figure">
            <StatusIcon {...statusAppearance(level)} /> {label}
          </span>{' '}
          {count > 0 && <span className="health-count">{formatProblemCount(count)}</span>}{' '}
          {!isTextListed && <span>{text}</span>}
        </p>
        {!single &&
          sortWorstFirst(clusters).map((cluster) => <ClusterHealth key={cluster.key} cluster={cluster} />)}
        {isError && <p className="overview-notice text-warn">Cannot load the current problems.</p>}
        {count > 0 && (
          <ul className="problem-list" aria-label="Problems">
            {shown.map((problem) => (
              <ProblemRow key={problem.id} scope={scope} problem={problem} canFix={canFix(problem)} />
            ))}
          </ul>
        )}
        {count > shown.length && (
          <p className="overview-notice">
            <Link className="btn btn-small" to={scopedPath(scope, 'problems')}>
              View {formatCount(count - shown.length, 'more problem')}
            </Link>
          </p>
        )}
        {clusters.map((cluster) => (
          <Notices key={cluster.key} cluster={cluster} problems={items} showName={!single} />
        ))}
        <UntestedVersionNotice
          className="overview-detail health-notices"
          nodes={clusters.flatMap(({ state }) => [...(state?.nodes.values() ?? [])])}
        />
      </div>
    </Panel>
  )
}

function ClusterHealth({ cluster }: { readonly cluster: ClusterStatus }) {
  const { level, label, text } = getHeadline(cluster)
  const hasWholeClusters = useHasWholeClusters()
  return (
    <div className={`health-cluster health-${level}`}>
      <div className="health-cluster-header">
        <h3>
          <Link className="link" to={scopedPath(cluster.key, 'overview')}>
            {cluster.name}
          </Link>
        </h3>
        <strong>{label}</strong>
        <span className="overview-detail grow">{text}</span>
        {hasWholeClusters && (
          <Link
            className="card-link"
            to={buildPath('c', cluster.key, 'past')}
            aria-label={`Cluster history of ${cluster.name}`}
          >
            Cluster history
          </Link>
        )}
      </div>
    </div>
  )
}

interface NoticesProps {
  readonly cluster: ClusterStatus
  readonly problems: readonly Problem[]
  readonly showName: boolean
}

/** Failed tasks and skipped checks. They are a footnote, because they are not counted as problems. */
function Notices({ cluster, problems, showName }: NoticesProps) {
  const notices = selectNotices(cluster.key, cluster.health.notices, problems)
  const failedTasks = notices.filter(({ taskType }) => taskType !== undefined)
  const hidden = failedTasks.slice(MAX_NOTICES)
  const shown = notices.filter((notice) => !hidden.includes(notice))
  if (hidden.length > 0) {
    shown.push({ text: 'More failed tasks', href: scopedPath(cluster.key, 'tasks') })
  }
  if (shown.length === 0) {
    return null
  }
  return (
    <p className="overview-detail health-notices">
      {showName ? `Notes on ${cluster.name}: ` : 'Notes: '}
      {shown.map(({ text, href }, index) => (
        <Fragment key={text}>
          {index > 0 && ' · '}
          <Link className="link" to={href} href={href}>
            {text}
          </Link>
        </Fragment>
      ))}
    </p>
  )
}
