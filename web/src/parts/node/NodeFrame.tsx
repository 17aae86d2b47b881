import type { ReactNode } from 'react'
import type { NodeView } from '../../contract/hubs.gen.ts'
import { path } from '../../lib/match.ts'
import { filesPath, nodePath, updatesPath } from '../../lib/places.ts'
import { useCluster } from '../../stores/clusters.ts'
import { Mark } from '../../ui/Mark.tsx'
import { NoSuch } from '../../ui/NoSuch.tsx'
import { Loading } from '../../ui/Notice.tsx'
import { SubTabs } from '../../ui/SubTabs.tsx'
import { look } from '../../ui/states.ts'
import '../../ui/detail.css'

interface Props {
  readonly cluster: string
  readonly name: string
  readonly tab: 'Overview' | 'Files' | 'Updates'
  /** What stands between the name and the tabs. */
  readonly deeds?: (state: string) => ReactNode
  readonly children: (node: NodeView, state: string) => ReactNode
}

/** What all pages of a node have in common, or that there is no such node. */
export function NodeFrame({ cluster, name, tab, deeds, children }: Props) {
  const node = useCluster((whole) => whole.nodes.get(name) ?? null)
  const home = useCluster((whole) => whole.header.name)
  if (home === null) {
    return <Loading what={name} lines={8} />
  }
  if (!node) {
    return (
      <NoSuch what="node" href={path('c', cluster)}>
        <p>
          “{name}” is not among the nodes that {home} lists.
        </p>
      </NoSuch>
    )
  }
  const state = node.missing ? 'missing' : node.status
  return (
    <article className="detail">
      <header className="detail-head">
        <Mark {...look(state)} />
        <h1>{node.name}</h1>
        <span className="detail-state" data-state={state}>
          {state}
        </span>
        <span className="detail-kind">node · {home}</span>
      </header>
      {deeds?.(state)}
      <SubTabs
        label={`About ${name}`}
        tabs={[
          { title: 'Overview', href: nodePath(cluster, name), current: tab === 'Overview' },
          { title: 'Files', href: filesPath(cluster, name), current: tab === 'Files' },
          { title: 'Updates', href: updatesPath(cluster, name), current: tab === 'Updates' },
        ]}
      />
      {children(node, state)}
    </article>
  )
}
