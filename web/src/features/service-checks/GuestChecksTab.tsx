import type { GuestView } from '../../contract/hubs.gen.ts'
import { ServiceChecksPanel } from './ServiceChecksPanel.tsx'

export const GuestChecksTab = ({
  cluster,
  guest,
}: {
  readonly cluster: string
  readonly guest: GuestView
}) => <ServiceChecksPanel cluster={cluster} vmid={guest.vmid} />
