import { useQuery } from '@tanstack/react-query'
import { ExternalLink } from 'lucide-react'
import { api } from '../../../lib/request.ts'

/** Links to `node/NAME` or `storage/ID` in the Proxmox web UI. The demo has none. */
export function ProxmoxLink({ cluster, target }: { readonly cluster: string; readonly target: string }) {
  const { data } = useQuery({
    queryKey: ['proxmoxLink', cluster, target],
    queryFn: () => api.get('/api/clusters/{key}/proxmox-link', { path: { key: cluster }, query: { target } }),
    meta: { keepAfterAction: true },
  })
  if (!data?.url) {
    return null
  }
  return (
    <a className="btn btn-bare" href={data.url} target="_blank" rel="noreferrer">
      Open in Proxmox <ExternalLink size={14} />
    </a>
  )
}
