import { useQuery } from '@tanstack/react-query'
import { ExternalLink } from 'lucide-react'
import { GuestActions } from '../../actions/GuestActions.tsx'
import { isRunning } from '../../clusters/resources/guestFacts.ts'
import { ConsoleButton } from '../../console/ConsoleButton.tsx'
import { OpenTerminalButton } from '../../terminal/OpenTerminalButton.tsx'
import { getProxmoxLink } from '../api.ts'
import type { GuestProps } from './guestProps.ts'

export function GuestButtons({ cluster, guest }: GuestProps) {
  const { vmid, name } = guest
  const link = useQuery({
    queryKey: ['guestProxmoxLink', cluster, vmid],
    queryFn: () => getProxmoxLink(cluster, vmid),
  })
  return (
    <>
      {isRunning(guest) && (
        <>
          <ConsoleButton cluster={cluster} guest={guest} />
          {guest.type === 'container' && (
            <OpenTerminalButton cluster={cluster} target={`guest/${vmid}`} title={name} />
          )}
          <OpenTerminalButton
            cluster={cluster}
            target={`console/${vmid}`}
            title={name}
            label="Serial console"
          />
        </>
      )}
      <GuestActions cluster={cluster} guest={guest} />
      {link.data?.url && (
        <a className="btn btn-bare" href={link.data.url} target="_blank" rel="noreferrer">
          Open in Proxmox <ExternalLink size={14} />
        </a>
      )}
    </>
  )
}
