import { useQuery } from '@tanstack/react-query'
import { ExternalLink } from 'lucide-react'
import { api } from '../../../lib/api/request.ts'

interface Props {
  readonly cluster: string
  /** `guest/VMID`, `node/NAME` or `storage/ID`. Default: the datacenter. */
  readonly target?: string
  readonly tab?: 'firewall' | 'network' | 'storage' | 'replication' | 'ha-groups' | 'ha-rules'
  readonly label?: string
}

/** Links to a place in the Proxmox web UI. The demo has none. */
export function ProxmoxLink({ cluster, target, tab, label = 'Open in Proxmox' }: Props) {
  const { data } = useQuery({
    queryKey: ['proxmoxLink', cluster, target, tab],
    queryFn: () =>
      api.get('/api/clusters/{key}/proxmox-link', {
        path: { key: cluster },
        query: { ...(target && { target }), ...(tab && { tab }) },
      }),
    meta: { keepAfterAction: true },
  })
  if (!data?.url) {
    return null
  }
  return (
    <a className="btn btn-bare" href={data.url} target="_blank" rel="noreferrer">
      {label} <ExternalLink size={14} />
    </a>
  )
}
