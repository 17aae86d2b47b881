import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { EmptyState } from '../../../components/status/EmptyState.tsx'
import { Notice } from '../../../components/status/Notice.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { formatCount } from '../../../lib/format.ts'
import { getResourceStatus } from '../../clusters/resources/resourceStatus.ts'
import { getToolRows } from '../api.ts'
import type { NodeTabProps } from './tabProps.ts'

const REFETCH_INTERVAL_MS = 60_000

interface Props<T> extends NodeTabProps {
  readonly tool: string
  /** The tool describes the whole cluster, so it works while this node is offline. */
  readonly clusterWide?: boolean
  /** As in "Cannot load disks" and "No disks". */
  readonly subject: string
  readonly children: (items: readonly T[]) => ReactNode
}

/** Loads the rows of a read-only tool, and distinguishes "there are none" from "could not be read". */
export function ToolRowsBoundary<T>({
  cluster,
  node,
  tool,
  clusterWide = false,
  subject,
  children,
}: Props<T>) {
  const isOnline = getResourceStatus(node) === 'online'
  const isReadable = isOnline || clusterWide
  const args = isOnline ? { cluster, node: node.name } : { cluster }
  const query = useQuery({
    queryKey: ['toolRows', cluster, tool, args],
    queryFn: () => getToolRows<T>(tool, args),
    enabled: isReadable,
    refetchInterval: REFETCH_INTERVAL_MS,
  })
  if (!isReadable) {
    return <EmptyState title={`Cannot load ${subject}`}>{node.name} is not online.</EmptyState>
  }
  return (
    <QueryBoundary query={query} subject={subject}>
      {({ items, notShown, unread: unavailable }) => (
        <>
          {unavailable.length > 0 && (
            <Notice
              title={items.length === 0 ? `Cannot load ${subject}` : 'Some data could not be loaded'}
              tone="warn"
            >
              {unavailable.map(({ source, reason }) => (
                <p key={source}>
                  {source}: {reason}
                </p>
              ))}
            </Notice>
          )}
          {items.length === 0 && unavailable.length === 0 && <EmptyState title={`No ${subject}`} />}
          {items.length > 0 && children(items)}
          {notShown > 0 && <p className="dim">{formatCount(notShown, 'more row')} not shown</p>}
        </>
      )}
    </QueryBoundary>
  )
}
