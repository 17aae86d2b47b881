import { compareText } from '../../../lib/compareText.ts'

/** The status of a node or storage, or "missing" if Proxmox no longer lists it. */
export const getResourceStatus = ({
  missing,
  status,
}: {
  readonly missing: boolean
  readonly status: string
}): string => (missing ? 'missing' : status)

export const compareByName = (a: { readonly name: string }, b: { readonly name: string }): number =>
  compareText(a.name, b.name)

/** Marks the table row of a node or storage that has a problem. */
export function getStatusRowTone(status: string): 'warn' | 'bad' | undefined {
  if (status === 'online' || status === 'available') {
    return undefined
  }
  return status === 'offline' || status === 'unavailable' ? 'bad' : 'warn'
}
