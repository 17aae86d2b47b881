import { useQuery } from '@tanstack/react-query'
import { ExternalLink } from 'lucide-react'
import { useIsNarrowPage } from '../../../hooks/usePageWidth.ts'
import { GuestActions } from '../../actions/buttons/GuestActions.tsx'
import { useHasRole } from '../../auth/store.ts'
import { isRunning } from '../../clusters/resources/guestFacts.ts'
import { getProxmoxLink } from '../api.ts'
import { ConsoleMenu } from './ConsoleMenu.tsx'
import type { GuestProps } from './guestProps.ts'

export function GuestButtons({ cluster, guest }: GuestProps) {
  const isOperator = useHasRole('operator')
  const isNarrow = useIsNarrowPage()
  const link = useQuery({
    queryKey: ['guestProxmoxLink', cluster, guest.vmid],
    queryFn: () => getProxmoxLink(cluster, guest.vmid),
  })
  const url = link.data?.url
  const isLinkInMenu = isNarrow && isOperator
  return (
    <>
      {isOperator && isRunning(guest) && <ConsoleMenu cluster={cluster} guest={guest} />}
      <GuestActions
        cluster={cluster}
        guest={guest}
        extraItems={url && isLinkInMenu ? [{ label: 'Open in Proxmox', href: url }] : []}
      />
      {url && !isLinkInMenu && (
        <a className="btn btn-bare" href={url} target="_blank" rel="noreferrer">
          Open in Proxmox <ExternalLink size={14} />
        </a>
      )}
    </>
  )
}
