import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useMemo, useState } from 'react'
import { Select } from '../../components/forms/Select.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../components/table/DataTable.tsx'
import type { StorageView } from '../../contract/hubs.gen.ts'
import type { VolumePage, VolumeView } from '../../contract/rest.gen.ts'
import { formatBytes, formatCount, formatTimestamp, UNKNOWN } from '../../lib/format.ts'
import { guestPath } from '../../lib/routing/paths.ts'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { BrowseFilesButton } from '../backups/fileRestore/BrowseFilesButton.tsx'
import { useClusterStore } from '../clusters/store.ts'
import { getStorageContent } from './api.ts'
import { getContentName } from './storageText.ts'
import './storage.css'

interface Props {
  readonly cluster: string
  readonly storage: StorageView
}

export function StorageContent({ cluster, storage }: Props) {
  const query = useQuery({
    queryKey: ['storageContent', cluster, storage.id],
    queryFn: () => getStorageContent(cluster, storage.name, storage.node),
  })
  return (
    <Panel title="Content">
      <QueryBoundary subject="storage content" query={query} lines={8}>
        {(page) => <VolumeTable cluster={cluster} storage={storage} page={page} />}
      </QueryBoundary>
    </Panel>
  )
}

function GuestLink({ cluster, vmid }: { readonly cluster: string; readonly vmid: number }) {
  const name = useClusterStore(({ clusters }) => clusters[cluster]?.guests.get(vmid)?.name)
  if (name === undefined) {
    return <span className="dim">{vmid} (not listed)</span>
  }
  return (
    <Link to={guestPath(cluster, vmid)}>
      {name} ({vmid})
    </Link>
  )
}

function VolumeAction({
  cluster,
  node,
  volume,
}: {
  readonly cluster: string
  readonly node: string | undefined
  readonly volume: VolumeView
}) {
  switch (volume.kind) {
    case 'backup':
      return (
        <>
          <BrowseFilesButton cluster={cluster} volume={volume.volume} />
          <ActionButton
            cluster={cluster}
            dialog={{ kind: 'restore', cluster, node, volume: volume.volume, vmid: volume.vmid ?? undefined }}
          >
            Restore…
          </ActionButton>
        </>
      )
    case 'vztmpl':
      return (
        <ActionButton
          cluster={cluster}
          dialog={{ kind: 'createContainer', cluster, node, volume: volume.volume }}
        >
          Create container…
        </ActionButton>
      )
    case 'iso':
    case 'import':
      return (
        <ActionButton cluster={cluster} dialog={{ kind: 'createVm', cluster, node, volume: volume.volume }}>
          Create VM…
        </ActionButton>
      )
    default:
      return null
  }
}

/** Removes the storage and the content directory from an ID such as `local:iso/debian.iso`. */
const getVolumeName = ({ volume, kind }: VolumeView) => {
  const path = volume.slice(volume.indexOf(':') + 1)
  return path.startsWith(`${kind}/`) ? path.slice(kind.length + 1) : path
}

const createVolumeColumns = (cluster: string, node: string | undefined): readonly Column<VolumeView>[] => [
  { id: 'name', header: 'Name', rowHeader: true, wrap: true, value: getVolumeName },
  { id: 'kind', header: 'Type', width: 120, hideBelow: 'sm', value: (row) => getContentName(row.kind) },
  {
    id: 'guest',
    header: 'Guest',
    width: 190,
    hideBelow: 'sm',
    value: (row) => row.vmid,
    cell: ({ vmid }) => (vmid === null ? UNKNOWN : <GuestLink cluster={cluster} vmid={vmid} />),
  },
  { id: 'format', header: 'Format', width: 90, hideBelow: 'md', value: (row) => row.format },
  {
    id: 'size',
    header: 'Size',
    width: 80,
    align: 'right',
    descFirst: true,
    value: (row) => row.bytes,
    cell: (row) => formatBytes(row.bytes),
  },
  {
    id: 'created',
    header: 'Created',
    width: 140,
    descFirst: true,
    hideBelow: 'md',
    value: (row) => row.at,
    cell: ({ at }) => (at === null ? UNKNOWN : formatTimestamp(at)),
  },
  {
    id: 'actions',
    header: 'Actions',
    hideHeader: true,
    width: 270,
    align: 'right',
    cell: (row) => (
      <span className="volume-action">
        <VolumeAction cluster={cluster} node={node} volume={row} />
      </span>
    ),
  },
]

function VolumeTable({ cluster, storage: { node }, page }: Props & { readonly page: VolumePage }) {
  const [kind, setKind] = useState('')
  const [search, setSearch] = useState('')
  // An empty column of buttons would leave a phone no room for the names.
  const hasActions = page.items.some((row) => row.kind !== 'images' && row.kind !== 'rootdir')
  const columns = useMemo(
    () => createVolumeColumns(cluster, node ?? undefined).filter(({ id }) => hasActions || id !== 'actions'),
    [cluster, node, hasActions],
  )
  const kinds = useMemo(() => [...new Set(page.items.map((row) => row.kind))].sort(), [page])
  const rows = useMemo(() => {
    const text = search.trim().toLowerCase()
    return page.items.filter(
      (row) => (kind === '' || row.kind === kind) && row.volume.toLowerCase().includes(text),
    )
  }, [page, kind, search])
  return (
    <DataTable
      label="Volumes"
      rows={rows}
      columns={columns}
      getRowId={(row) => row.volume}
      empty={page.items.length === 0 ? 'No volumes' : 'No results'}
      toolbar={
        <>
          <input
            type="search"
            className="field"
            aria-label="Search volumes"
            placeholder="Search volumes"
            maxLength={200}
            value={search}
            onChange={(event) => setSearch(event.target.value)}
          />
          <Select
            hideLabel
            label="Content type"
            value={kind}
            options={[
              { value: '', label: 'All types' },
              ...kinds.map((value) => ({ value, label: getContentName(value) })),
            ]}
            onChange={setKind}
          />
          <span className="dim">
            {formatCount(rows.length, 'volume')}
            {page.more && `; only the newest ${page.items.length.toLocaleString('en')} are loaded`}
          </span>
        </>
      }
    />
  )
}
