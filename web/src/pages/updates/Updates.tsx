import type { PageProps } from '../../app/page.ts'
import { useTitle } from '../../lib/title.ts'
import { NodeFrame } from '../../parts/node/NodeFrame.tsx'
import { useCluster } from '../../stores/clusters.ts'
import { useSight } from '../../stores/useSight.ts'
import { Unseen } from '../../ui/Unseen.tsx'
import { Containers } from './Containers.tsx'
import { Packages } from './Packages.tsx'
import './updates.css'

/** What can be upgraded: on one node and in its containers, or on all nodes. */
export default function UpdatesPage({ cluster, params: { node } }: PageProps) {
  const home = useCluster((whole) => whole.header.name)
  useTitle('Updates', node, home)
  if (node === undefined) {
    return <All cluster={cluster} />
  }
  return (
    <NodeFrame cluster={cluster} name={node} tab="Updates">
      {(_, state) => <OfNode cluster={cluster} node={node} state={state} title={`Packages of ${node}`} />}
    </NodeFrame>
  )
}

function All({ cluster }: { readonly cluster: string }) {
  const nodes = useCluster((whole) => whole.nodes)
  const { sight, ...why } = useSight('canSeeNodes')
  const sorted = [...(nodes?.values() ?? [])].sort((a, b) =>
    a.name.localeCompare(b.name, 'en', { numeric: true }),
  )
  return (
    <article className="detail">
      <header className="detail-head">
        <h1>Updates</h1>
      </header>
      {sorted.length === 0 && sight !== 'seen' && <Unseen what="nodes" sight={sight} {...why} />}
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
          <Packages cluster={cluster} node={node} id={id} title={title} />
          <Containers cluster={cluster} node={node} />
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
