import { Link } from '@tanstack/react-router'
import { Panel } from '../../../components/Panel.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { statusAppearance } from '../../../components/statusAppearance.ts'
import { scopedPath } from '../../../lib/paths.ts'
import { buildPath } from '../../../lib/urlPath.ts'
import type { ClusterStatus } from '../../clusters/useClusterStatuses.ts'
import type { PanelProps } from '../panelProps.ts'
import { getCombinedHeadline, getHeadline, sortWorstFirst } from './headline.ts'
import { ProblemList } from './ProblemList.tsx'
import './health.css'

const MAX_PROBLEMS = 4
const MAX_PROBLEMS_PER_CLUSTER = 2

export function HealthPanel({ scope, clusters }: PanelProps) {
  const { level, label, text } = getCombinedHeadline(clusters)
  const single = clusters.length === 1 ? clusters[0] : undefined
  return (
    <Panel
      title="Health"
      className={`overview-health health-${level}`}
      link={{ label: 'All incidents', to: scopedPath(scope, 'incidents') }}
    >
      <div data-testid="health" data-level={level}>
        <p className="health-headline" role="status">
          <span className="figure">
            <StatusIcon {...statusAppearance(level)} /> {label}
          </span>{' '}
          <span>{text}</span>
        </p>
        {single ? (
          <ProblemList cluster={single} limit={MAX_PROBLEMS} />
        ) : (
          sortWorstFirst(clusters).map((cluster) => <ClusterHealth key={cluster.key} cluster={cluster} />)
        )}
      </div>
    </Panel>
  )
}

function ClusterHealth({ cluster }: { readonly cluster: ClusterStatus }) {
  const { level, label, text } = getHeadline(cluster)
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
        <Link
          className="card-link"
          to={buildPath('c', cluster.key, 'past')}
          aria-label={`Cluster history of ${cluster.name}`}
        >
          Cluster history
        </Link>
      </div>
      <ProblemList cluster={cluster} limit={MAX_PROBLEMS_PER_CLUSTER} />
    </div>
  )
}
