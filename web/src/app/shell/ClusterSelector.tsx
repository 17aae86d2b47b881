import { Link } from '@tanstack/react-router'
import { ChevronsUpDown, Layers } from 'lucide-react'
import { useDeferredValue, useMemo } from 'react'
import { Popover } from '../../components/overlays/Popover.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { statusAppearance } from '../../components/status/statusAppearance.ts'
import { useClusterListStore } from '../../features/clusters/clusterListStore.ts'
import { summarizeHealth, useServerHealth } from '../../features/clusters/healthStore.ts'
import { useLiveStatus } from '../../features/clusters/liveStatus.ts'
import { liveStatusAppearance } from '../../features/clusters/liveStatusAppearance.ts'
import { useClusterStore } from '../../features/clusters/store.ts'
import { formatProblemCount } from '../../features/problems/problemDisplay.ts'
import { useProblems } from '../../features/problems/useProblems.ts'
import { compareText } from '../../lib/compareText.ts'
import { capitalize } from '../../lib/format.ts'
import { usePathname } from '../../lib/routing/navigation.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { getScopedPage, useScope } from '../routing/scope.ts'

const ALL_CLUSTERS = 'All clusters'

/** Switches the cluster and stays in the current section. With one cluster, shows only its name. */
export function ClusterSelector() {
  const scope = useScope()
  const clusters = useClusterListStore(({ list }) => list) ?? []
  const page = usePathname(({ path }) => getScopedPage(path)) ?? 'overview'
  if (clusters.length < 2) {
    return <span className="cluster-name truncate">{clusters[0]?.name}</span>
  }
  const name = scope === '' ? ALL_CLUSTERS : (clusters.find(({ key }) => key === scope)?.name ?? scope)
  const options = [{ key: '', name: ALL_CLUSTERS }, ...clusters.toSorted((a, b) => compareText(a.key, b.key))]
  return (
    <Popover
      label={`Cluster: ${name}`}
      className="btn cluster-selector"
      trigger={
        <>
          <ScopeIcon cluster={scope} />
          <span className="truncate">{name}</span>
          <ChevronsUpDown size={14} />
        </>
      }
    >
      <nav aria-label="Clusters">
        {options.map((option) => (
          <Link
            key={option.key}
            className="menu-item"
            to={scopedPath(option.key, page)}
            activeOptions={{ exact: true }}
            aria-current={option.key === scope ? 'page' : undefined}
          >
            <ScopeIcon cluster={option.key} />
            {option.name}
            <ProblemCount scope={option.key} />
          </Link>
        ))}
      </nav>
    </Popover>
  )
}

function ProblemCount({ scope }: { readonly scope: string }) {
  const count = useProblems(scope).data?.count ?? 0
  return count > 0 && <span className="dim"> {formatProblemCount(count)}</span>
}

function ScopeIcon({ cluster }: { readonly cluster: string }) {
  return cluster === '' ? <Layers size={14} /> : <ClusterStatusIcon cluster={cluster} />
}

/** Shows the health level of a live cluster, and otherwise the connection state. */
function ClusterStatusIcon({ cluster }: { readonly cluster: string }) {
  const state = useDeferredValue(useClusterStore(({ clusters }) => clusters[cluster] ?? null))
  const liveStatus = useLiveStatus(cluster)
  const serverHealth = useServerHealth(cluster)
  const { level } = useMemo(
    () => summarizeHealth(state, liveStatus, serverHealth),
    [state, liveStatus, serverHealth],
  )
  if (liveStatus === 'live') {
    return (
      <StatusIcon {...statusAppearance(level)} label={level === 'good' ? 'Healthy' : capitalize(level)} />
    )
  }
  const { shape, tone, word } = liveStatusAppearance[liveStatus]
  return <StatusIcon shape={shape} tone={tone} label={word} />
}
