import type { ReactNode } from 'react'
import { Loading, Notice } from '../../../components/status/Notice.tsx'
import { useHasRole } from '../../auth/store.ts'
import { openSshSetup, useNeedsSshSetup, useNodesWithoutSsh } from './availability.ts'

const MAX_NAMED_NODES = 5

/** Opens the SSH setup. Other users are told to ask an administrator. */
export function SshSetupButton({ cluster }: { readonly cluster: string | undefined }) {
  return useHasRole('admin') ? (
    <button type="button" className="btn btn-small" onClick={() => openSshSetup(cluster)}>
      Set up SSH
    </button>
  ) : (
    <p>Ask an administrator to set up SSH.</p>
  )
}

interface Props {
  readonly cluster: string
  readonly node: string
  /** A sentence that says what needs SSH. */
  readonly reason: string
  readonly children: ReactNode
}

/** Shows its content, or leads to the setup if the node needs it. */
export function SshRequired({ cluster, node, reason, children }: Props) {
  const needsSetup = useNeedsSshSetup(cluster, node)
  if (needsSetup === undefined) {
    return <Loading subject="the SSH status" lines={2} />
  }
  return needsSetup ? (
    <Notice title={`SSH is not set up for ${node}`}>
      <p>{reason}</p>
      <SshSetupButton cluster={cluster} />
    </Notice>
  ) : (
    children
  )
}

interface BannerProps {
  /** Empty for all clusters. */
  readonly cluster: string
  readonly node?: string
  readonly reason: string
}

/** One notice for all nodes of a page that need the setup. */
export function SshSetupBanner({ cluster, node, reason }: BannerProps) {
  const nodes = (useNodesWithoutSsh() ?? []).filter(
    (entry) => (cluster === '' || entry.cluster === cluster) && (node === undefined || entry.node === node),
  )
  if (nodes.length === 0) {
    return null
  }
  const clusters = new Set(nodes.map((entry) => entry.cluster))
  const subject =
    nodes.length > MAX_NAMED_NODES || clusters.size > 1
      ? `${nodes.length} nodes`
      : nodes.map((entry) => entry.node).join(', ')
  return (
    <Notice title={`SSH is not set up for ${subject}`} banner>
      <p>{reason}</p>
      <SshSetupButton cluster={clusters.size === 1 ? nodes[0]?.cluster : undefined} />
    </Notice>
  )
}
