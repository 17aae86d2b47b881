import type { ReactNode } from 'react'
import type { NodeView } from '../../contract/hubs.gen.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { filesPath, nodePath, updatesPath } from '../../lib/paths.ts'
import { useCluster } from '../clusters/store.ts'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { NotFound } from '../../components/NotFound.tsx'
import { Loading } from '../../components/Notice.tsx'
import { PageTabs } from '../../components/PageTabs.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import '../../components/detail.css'

interface Props {
  readonly cluster: string
  readonly name: string
  readonly tab: 'Overview' | 'Files' | 'Updates'
  /** What stands between the name and the tabs. */
  readonly renderActions?: (state: string) => ReactNode
  readonly children: (node: NodeView, state: string) => ReactNode
}

/** What all pages of a node have in common, or that there is no such node. */
export function NodeLayout({ cluster, name, tab, renderActions: deeds, children }: Props) {
  const node = useCluster((whole) => whole.nodes.get(name) ?? null)
  const home = useCluster((whole) => whole.header.name)
  if (home === null) {
    return <Loading subject={name} lines={8} />
  }
  if (!node) {
    return (
      <NotFound subject="node" href={buildPath('c', cluster)}>
        <p>
          “{name}” is not among the nodes that {home} lists.
        </p>
      </NotFound>
    )
  }
  const state = node.missing ? 'missing' : node.status
  return (
    <article className="detail">
      <header className="detail-head">
        <StatusIcon {...statusAppearance(state)} />
        <h1>{node.name}</h1>
        <span className="detail-state" data-state={state}>
          {state}
        </span>
        <span className="detail-kind">node · {home}</span>
      </header>
      {deeds?.(state)}
      <PageTabs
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
