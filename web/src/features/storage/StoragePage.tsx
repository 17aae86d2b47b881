import { useMemo } from 'react'
import type { PageProps } from '../../lib/pageDefinition.ts'
import type { StorageView } from '../../contract/hubs.gen.ts'
import { formatPercent, safeRatio, formatUsage } from '../../lib/format.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { nodePath, SHARED_STORAGE_NODE } from '../../lib/paths.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { diskChart } from '../history/chartDefinitions.ts'
import { MetricHistorySection } from '../history/MetricHistorySection.tsx'
import { useCluster } from '../clusters/store.ts'
import { Gauge } from '../../components/UsageBar.tsx'
import { DescriptionList } from '../../components/DescriptionList.tsx'
import { StatusIcon } from '../../components/StatusIcon.tsx'
import { NotFound } from '../../components/NotFound.tsx'
import { Loading } from '../../components/Notice.tsx'
import { statusAppearance } from '../../components/statusAppearance.ts'
import { StorageContent } from './StorageContent.tsx'
import '../../components/detail.css'

export default function StoragePage({ cluster, params }: PageProps) {
  const { node = '', id: name = '' } = params
  const shared = node === SHARED_STORAGE_NODE
  const storage = useCluster((whole) => whole.storages.get(shared ? name : `${node}/${name}`) ?? null)
  const home = useCluster((whole) => whole.header.name)
  const total = storage?.total ?? null
  const charts = useMemo(() => [diskChart('In use', total)], [total])
  useDocumentTitle(shared ? name : `${name} on ${node}`, home)
  if (home === null) {
    return <Loading subject={name} lines={8} />
  }
  if (!storage) {
    return (
      <NotFound subject="storage" href={buildPath('c', cluster)}>
        <p>
          “{name}”{shared ? '' : ` on ${node}`} is not among the storages that {home} lists.
        </p>
      </NotFound>
    )
  }
  const state = storage.missing ? 'missing' : storage.status
  return (
    <article className="detail">
      <header className="detail-head">
        <StatusIcon {...statusAppearance(state)} />
        <h1>{storage.name}</h1>
        <span className="detail-state" data-state={state}>
          {state}
        </span>
        <span className="detail-kind">
          {storage.shared ? 'shared storage' : `storage on ${storage.node}`} · {home}
        </span>
      </header>
      {state !== 'available' && (
        <p className="detail-note">
          {storage.missing
            ? 'Proxmox no longer lists it. This is what was last seen.'
            : storage.used === null
              ? 'It cannot be used now, and how full it is cannot be told.'
              : 'It cannot be used now; the numbers are the last that were known.'}
        </p>
      )}
      <section className="detail-gauges panel" aria-label="In use">
        <Gauge
          label="In use"
          fraction={safeRatio(storage.used, storage.total)}
          value={
            storage.used === null
              ? 'unknown'
              : `${formatUsage(storage.used, storage.total)}, ${formatPercent(safeRatio(storage.used, storage.total))}`
          }
          warningThreshold={0.8}
          criticalThreshold={0.9}
        />
      </section>
      <MetricHistorySection cluster={cluster} target={`storage/${storage.id}`} charts={charts} />
      <About cluster={cluster} storage={storage} />
      <StorageContent cluster={cluster} storage={storage} />
    </article>
  )
}

const contents: Readonly<Record<string, string>> = {
  images: 'disks of virtual machines',
  rootdir: 'containers',
  backup: 'backups',
  iso: 'ISO images',
  vztmpl: 'container templates',
  snippets: 'snippets',
  import: 'imports',
}

function About({ cluster, storage }: { cluster: string; storage: StorageView }) {
  return (
    <section className="panel detail-facts">
      <h2>Facts</h2>
      <DescriptionList
        rows={[
          ['Type', storage.type],
          ['Holds', storage.content.map((kind) => contents[kind] ?? kind).join(', ') || 'nothing'],
          [
            'Node',
            storage.node === null ? (
              'shared by the nodes'
            ) : (
              <a key="node" className="detail-link" href={nodePath(cluster, storage.node)}>
                {storage.node}
              </a>
            ),
          ],
        ]}
      />
    </section>
  )
}
