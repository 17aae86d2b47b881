import type { PageProps } from '../../lib/pageDefinition.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { NodeLayout } from '../nodes/NodeLayout.tsx'
import { useCluster } from '../clusters/store.ts'
import { useDataAvailability } from '../clusters/useDataAvailability.ts'
import { DataUnavailable } from '../../components/DataUnavailable.tsx'
import { ContainerUpdates } from './ContainerUpdates.tsx'
import { PackageUpdates } from './PackageUpdates.tsx'
import './updates.css'

/** What can be upgraded: on one node and in its containers, or on all nodes. */
export default function UpdatesPage({ cluster, params: { node } }: PageProps) {
  const home = useCluster((whole) => whole.header.name)
  useDocumentTitle('Updates', node, home)
  if (node === undefined) {
    return <All cluster={cluster} />
  }
  return (
    <NodeLayout cluster={cluster} name={node} tab="Updates">
      {(_, state) => <OfNode cluster={cluster} node={node} state={state} title={`Packages of ${node}`} />}
    </NodeLayout>
  )
}

function All({ cluster }: { readonly cluster: string }) {
  const nodes = useCluster((whole) => whole.nodes)
  const { availability: sight, ...why } = useDataAvailability('canSeeNodes')
  const sorted = [...(nodes?.values() ?? [])].sort((a, b) =>
    a.name.localeCompare(b.name, 'en', { numeric: true }),
  )
  return (
    <article className="detail">
      <header className="detail-head">
        <h1>Updates</h1>
      </header>
      {sorted.length === 0 && sight !== 'seen' && <DataUnavailable subject="nodes" availability={sight} {...why} />}
      {sorted.map(({ name, missing, status }) => (
        <OfNode key={name} cluster={cluster} node={name} state={missing ? 'missing' : status} title={name} />
      ))}
    </article>
  )
}

interface Props {
  readonly cluster: string
  readonly node: string
  readonly state: string
  readonly title: string
}

function OfNode({ cluster, node, state, title }: Props) {
  const id = `updates-${node}`
  return (
    <section className="panel detail-facts" aria-labelledby={id}>
      {state === 'online' ? (
        <>
          <PackageUpdates cluster={cluster} node={node} id={id} title={title} />
          <ContainerUpdates cluster={cluster} node={node} />
        </>
      ) : (
        <>
          <h2 id={id}>{title}</h2>
          <p className="dim">It is {state}: what it could upgrade is not known.</p>
        </>
      )}
    </section>
  )
}
