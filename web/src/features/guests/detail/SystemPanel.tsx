import { useQuery } from '@tanstack/react-query'
import { Panel } from '../../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { GuestSystemInfo } from '../../../contract/rest.gen.ts'
import { isRunning } from '../../clusters/resources/guestFacts.ts'
import { getGuestSystemInfo } from '../api.ts'
import { FileSystemRow } from './FileSystemRow.tsx'
import type { GuestProps } from './guestProps.ts'

const REFETCH_INTERVAL_MS = 60_000

/** The IP addresses and file systems that a container or a VM's guest agent reports. */
export function SystemPanel({ cluster, guest }: GuestProps) {
  const running = isRunning(guest)
  const system = useQuery({
    queryKey: ['guestSystem', cluster, guest.vmid],
    queryFn: () => getGuestSystemInfo(cluster, guest.vmid),
    enabled: running,
    refetchInterval: REFETCH_INTERVAL_MS,
  })
  return (
    <Panel title="IP addresses and file systems">
      {running ? (
        <QueryBoundary query={system} subject="IP addresses and file systems" lines={3}>
          {(info) => (
            <div className="stack">
              <Addresses info={info} />
              <FileSystems cluster={cluster} guest={guest} info={info} />
            </div>
          )}
        </QueryBoundary>
      ) : (
        <p className="dim">Available while the guest is running</p>
      )}
    </Panel>
  )
}

function Addresses({ info }: { readonly info: GuestSystemInfo }) {
  if (info.addresses.length === 0) {
    return <p className="dim">{info.addressesReason ?? 'No IP addresses'}</p>
  }
  return (
    <ul aria-label="IP addresses" className="guest-addresses">
      {info.addresses.map(({ interface: name, address, prefix }) => (
        <li key={`${name} ${address}`}>
          <span className="dim">{name}</span>
          <span>{prefix === null ? address : `${address}/${prefix}`}</span>
        </li>
      ))}
    </ul>
  )
}

function FileSystems({ cluster, guest, info }: GuestProps & { readonly info: GuestSystemInfo }) {
  if (info.fileSystems.length === 0) {
    const reason = info.fileSystemsReason ?? 'No file systems reported'
    return reason !== info.addressesReason && <p className="dim">{reason}</p>
  }
  return info.fileSystems.map((usage) => (
    <FileSystemRow key={usage.mountPoint} cluster={cluster} vmid={guest.vmid} usage={usage} />
  ))
}
