import { useQuery } from '@tanstack/react-query'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { type Column, DataTable } from '../../../components/table/DataTable.tsx'
import { formatBytes } from '../../../lib/format.ts'
import { callReadOnlyTool } from '../../actions/readApi.ts'
import { SshRequired } from '../../actions/ssh/SshRequired.tsx'
import { useClusterStore } from '../../clusters/store.ts'

interface Props {
  readonly cluster: string
  readonly vmid: number
  readonly mountPoint: string
}

/** The result of `get_largest_folders`. */
interface FolderList {
  readonly items: readonly { readonly path: string; readonly sizeBytes: number }[]
  readonly warning?: string | null
}

/** Each measurement reads all folders of the file system. */
const STALE_TIME_MS = 5 * 60_000

const COLUMNS: readonly Column<FolderList['items'][number]>[] = [
  {
    id: 'path',
    header: 'Folder',
    rowHeader: true,
    wrap: true,
    value: ({ path }) => (path.endsWith('/*') ? `Files directly in ${path.slice(0, -2) || '/'}` : path),
  },
  {
    id: 'size',
    header: 'Size',
    width: 120,
    align: 'right',
    value: ({ sizeBytes }) => sizeBytes,
    cell: ({ sizeBytes }) => formatBytes(sizeBytes),
  },
]

/** A VM is measured through its guest agent, and a container through its node. */
export function LargestFolders(props: Props) {
  const { cluster, vmid, mountPoint } = props
  const containerNode = useClusterStore(({ clusters }) => {
    const guest = clusters[cluster]?.guests.get(vmid)
    return guest?.type === 'vm' ? undefined : guest?.node
  })
  if (!mountPoint.startsWith('/')) {
    return <p className="dim">Available only for Linux guests</p>
  }
  return containerNode === undefined ? (
    <FolderTable {...props} />
  ) : (
    <SshRequired
      cluster={cluster}
      node={containerNode}
      reason="Measuring the folders of a container needs SSH."
    >
      <FolderTable {...props} />
    </SshRequired>
  )
}

function FolderTable({ cluster, vmid, mountPoint }: Props) {
  const folders = useQuery({
    queryKey: ['largestFolders', cluster, vmid, mountPoint],
    queryFn: () =>
      callReadOnlyTool<FolderList>('get_largest_folders', { guest: vmid, mount_point: mountPoint, cluster }),
    staleTime: STALE_TIME_MS,
    retry: false,
    meta: { keepAfterAction: true },
  })
  return (
    <QueryBoundary subject="the largest folders" query={folders} lines={4}>
      {({ items, warning }) => (
        <>
          <DataTable
            label={`Largest folders of ${mountPoint}`}
            rows={items}
            columns={COLUMNS}
            getRowId={({ path }) => path}
            empty={warning ? 'No folder was measured' : 'No large folders'}
          />
          {warning && <p className="dim">{warning}</p>}
        </>
      )}
    </QueryBoundary>
  )
}
