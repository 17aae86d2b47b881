import { Link } from '@tanstack/react-router'
import { guestPath } from '../../lib/routing/paths.ts'
import { formatGuest } from '../actions/resourceActions.ts'

interface Props {
  readonly cluster: string
  /** The name is null if Proxmox does not list the guest. */
  readonly guest: { readonly vmid: number; readonly name: string | null }
}

export function GuestLink({ cluster, guest: { vmid, name } }: Props) {
  return name === null ? (
    `Guest ${vmid}`
  ) : (
    <Link to={guestPath(cluster, vmid)}>{formatGuest({ name, vmid })}</Link>
  )
}
