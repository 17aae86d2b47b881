import { Link } from '@tanstack/react-router'
import { Download, Upload } from 'lucide-react'
import { useMemo } from 'react'
import { DescriptionList } from '../../components/layout/DescriptionList.tsx'
import { Page } from '../../components/layout/Page.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { NotFound } from '../../components/status/NotFound.tsx'
import { Loading, Notice } from '../../components/status/Notice.tsx'
import { UsageBar } from '../../components/status/UsageBar.tsx'
import type { StorageView } from '../../contract/hubs.gen.ts'
import { formatBytes, formatPercent, formatUsage, safeRatio } from '../../lib/format.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { nodePath, SHARED_STORAGE_NODE, scopedPath } from '../../lib/routing/paths.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { CreateButtons } from '../actions/buttons/CreateButtons.tsx'
import { useHasWholeClusters } from '../auth/store.ts'
import { ProxmoxLink } from '../clusters/resources/ProxmoxLink.tsx'
import { StatusBadge } from '../clusters/resources/StatusBadge.tsx'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { diskChart } from '../history/chartDefinitions.ts'
import { MetricHistorySection } from '../history/MetricHistorySection.tsx'
import { ResourceProblems } from '../problems/ResourceProblems.tsx'
import { ForecastLabel } from './ForecastLabel.tsx'
import { StorageContent } from './StorageContent.tsx'
import { hasPool, StoragePoolPanel } from './StoragePoolPanel.tsx'
import { StorageUsagePanel } from './StorageUsagePanel.tsx'
import type { StorageRow } from './storageRows.ts'
import { getContentName, getTypeName, USAGE_THRESHOLDS } from './storageText.ts'
import { useStorageRows } from './useStorageRows.ts'
import '../../components/layout/resource-page.css'
import './storage.css'

const DOWNLOADABLE_CONTENT = ['iso', 'vztmpl', 'import']
const GUEST_CONTENT = ['iso', 'vztmpl', 'import', 'images', 'rootdir']

export default function StoragePage({ cluster, params }: PageProps) {
  const { node = '', id: name = '' } = params
  const isShared = node === SHARED_STORAGE_NODE
  const id = isShared ? name : `${node}/${name}`
  const clusters = useScopedClusters(cluster)
  const hasWholeClusters = useHasWholeClusters()
  const row = useStorageRows(clusters).rows.find(({ storage }) => storage.id === id)
  const total = row?.storage.total ?? null
  const charts = useMemo(() => [diskChart('Usage', total)], [total])
  const clusterName = clusters[0]?.header.name
  const fullName = isShared ? name : `${name} on ${node}`
  const breadcrumb = [{ label: 'Storage', to: scopedPath(cluster, 'storage') }]
  if (!row) {
    return (
      <Page title={name} breadcrumb={breadcrumb}>
        {clusterName === undefined ? (
          <Loading subject={name} lines={8} />
        ) : (
          <NotFound subject="storage" href={scopedPath(cluster, 'overview')}>
            <p>
              {clusterName} has no storage {fullName}.
            </p>
          </NotFound>
        )}
      </Page>
    )
  }
  const { storage, status } = row
  const fraction = safeRatio(storage.used, storage.total)
  return (
    <Page
      title={name}
      documentTitle={`${fullName} · ${clusterName}`}
      className="resource-page"
      breadcrumb={breadcrumb}
      status={
        <>
          <span className="dim">{isShared ? 'shared' : `on ${node}`}</span>
          <StatusBadge status={status} />
        </>
      }
      actions={
        <>
          {status === 'available' && <StorageActions cluster={cluster} storage={storage} />}
          <ProxmoxLink cluster={cluster} target={`storage/${id}`} />
          <ProxmoxLink cluster={cluster} tab="storage" label="Edit in Proxmox" />
        </>
      }
    >
      <div className="resource-figures">
        {status !== 'available' && <UnavailableNotice storage={storage} />}
        <section className="card resource-usage" aria-label="Usage">
          <UsageBar
            showLabel
            label={status === 'available' ? 'Usage' : 'Last known usage'}
            fraction={fraction}
            text={`${formatUsage(storage.used, storage.total)}, ${formatPercent(fraction)}`}
            {...USAGE_THRESHOLDS}
          />
        </section>
      </div>
      <ResourceProblems cluster={cluster} target={`storage/${id}`} />
      <div className="storage-overview">
        <SummaryPanel row={row} />
        <MetricHistorySection cluster={cluster} target={`storage/${id}`} charts={charts} />
      </div>
      {hasWholeClusters && hasPool(storage) && <StoragePoolPanel cluster={cluster} storage={storage} />}
      {status === 'available' && <StorageUsagePanel cluster={cluster} storage={storage} />}
      <StorageContent key={`${cluster}/${id}`} cluster={cluster} storage={storage} />
    </Page>
  )
}

function StorageActions({ cluster, storage }: { readonly cluster: string; readonly storage: StorageView }) {
  const node = storage.node ?? undefined
  const holdsAny = (kinds: readonly string[]) => storage.content.some((kind) => kinds.includes(kind))
  return (
    <>
      {holdsAny(['iso']) && (
        <ActionButton cluster={cluster} dialog={{ kind: 'uploadIso', cluster, node, storage: storage.name }}>
          <Upload size={14} /> Upload ISO…
        </ActionButton>
      )}
      {holdsAny(DOWNLOADABLE_CONTENT) && (
        <ActionButton cluster={cluster} dialog={{ kind: 'download', cluster, node, storage: storage.name }}>
          <Download size={14} /> Download template or ISO…
        </ActionButton>
      )}
      {holdsAny(GUEST_CONTENT) && <CreateButtons cluster={cluster} node={node} />}
    </>
  )
}

function UnavailableNotice({ storage }: { readonly storage: StorageView }) {
  const detail = (
    <p>{storage.used === null ? 'Usage is unknown.' : 'The figures are the last known values.'}</p>
  )
  if (storage.missing) {
    return (
      <Notice title="Proxmox no longer lists this storage" tone="warn" banner>
        {detail}
      </Notice>
    )
  }
  const isUnavailable = storage.status === 'unavailable'
  return (
    <Notice
      title={isUnavailable ? 'Storage unavailable' : 'Storage status unknown'}
      tone={isUnavailable ? 'bad' : 'warn'}
      banner
    >
      {detail}
    </Notice>
  )
}

function SummaryPanel({ row: { cluster, storage, status, outlook } }: { readonly row: StorageRow }) {
  const nodes = storage.node === null ? (outlook?.nodes ?? []) : [{ node: storage.node, status }]
  const growth = outlook?.trend === 'growing' ? outlook.growthBytesPerDay : null
  return (
    <Panel title="Summary">
      <div className="stack">
        <DescriptionList
          rows={[
            ['Type', getTypeName(storage.type)],
            ['Content types', storage.content.map(getContentName).join(', ') || 'None'],
            ['Forecast', <ForecastLabel key="forecast" outlook={outlook} />],
            ...(growth === null ? [] : [['Growth', `${formatBytes(growth)} per day`] as const]),
          ]}
        />
        {nodes.length > 0 && (
          <ul className="inline" aria-label="Availability per node">
            {nodes.map((entry) => (
              <li key={entry.node}>
                <Link className="link" to={nodePath(cluster, entry.node)}>
                  {entry.node}
                </Link>{' '}
                <StatusBadge status={entry.status} />
              </li>
            ))}
          </ul>
        )}
      </div>
    </Panel>
  )
}
