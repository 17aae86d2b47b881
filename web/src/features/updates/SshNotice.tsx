import { Notice } from '../../components/status/Notice.tsx'
import { formatCount } from '../../lib/format.ts'
import { useNodesWithoutSsh } from '../actions/ssh/availability.ts'
import { SshSetupButton } from '../actions/ssh/SshRequired.tsx'
import { useHasRole } from '../auth/store.ts'
import { useClusterStore } from '../clusters/store.ts'

const MAX_NAMED_NODES = 5

interface Props {
  /** Empty for all clusters. */
  readonly cluster: string
  readonly node?: string
}

/** The one notice of a page for all nodes without SSH. It names them only if other nodes have SSH. */
export function SshNotice({ cluster, node }: Props) {
  const isShown = (key: string) => cluster === '' || key === cluster
  const isOperator = useHasRole('operator')
  const nodeCount = useClusterStore(({ clusters }) =>
    Object.values(clusters).reduce((count, { key, nodes }) => count + (isShown(key) ? nodes.size : 0), 0),
  )
  const names = (useNodesWithoutSsh() ?? [])
    .filter((entry) => isShown(entry.cluster) && (node === undefined || entry.node === node))
    .map((entry) => entry.node)
  if (!isOperator || names.length === 0) {
    return null
  }
  return (
    <Notice title="Updating nodes and containers needs SSH." banner>
      {node === undefined && names.length < nodeCount && (
        <p>
          It is missing on{' '}
          {names.length > MAX_NAMED_NODES ? formatCount(names.length, 'node') : names.join(', ')}.
        </p>
      )}
      <SshSetupButton cluster={cluster || undefined} />
    </Notice>
  )
}
