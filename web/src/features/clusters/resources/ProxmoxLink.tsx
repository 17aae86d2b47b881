import { useQuery } from '@tanstack/react-query'
import { ExternalLink } from 'lucide-react'
import { api } from '../../../lib/api/request.ts'

interface Props {
  readonly cluster: string
  /** `guest/VMID`, `node/NAME` or `storage/ID`. Default: the datacenter. */
  readonly target?: string
  readonly tab?: string
  readonly label?: string
}

/** Null while it loads, and for the demo, which has no Proxmox web UI. */
export function useProxmoxUrl({ cluster, target, tab }: Omit<Props, 'label'>): string | null {
  const { data } = useQuery({
    queryKey: ['proxmoxLink', cluster, target, tab],
    queryFn: () =>
      api.get('/api/clusters/{key}/proxmox-link', {
        path: { key: cluster },
        query: { ...(target && { target }), ...(tab && { tab }) },
      }),
    meta: { keepAfterAction: true },
  })
  return data?.url ?? null
}

/** Links to a place in the Proxmox web UI. */
export function ProxmoxLink({ label = 'Open in Proxmox', ...place }: Props) {
  const url = useProxmoxUrl(place)
  if (url === null) {
    return null
  }
  return (
    <a className="btn btn-bare" href={url} target="_blank" rel="noreferrer">
      {label} <ExternalLink size={14} />
    </a>
  )
}
