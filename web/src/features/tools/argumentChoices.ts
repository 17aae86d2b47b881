import type { SelectOption } from '../../components/forms/Select.tsx'
import type { GuestView } from '../../contract/hubs.gen.ts'
import { compareText } from '../../lib/compareText.ts'
import { useNodes } from '../actions/dialogs/pickers.tsx'
import { formatGuest } from '../actions/resourceActions.ts'
import { useClusterStore } from '../clusters/store.ts'
import { SILENCE_DURATIONS } from './silenceDurations.ts'

export interface Choice extends SelectOption {
  /** Another way to write the value, such as a guest's name. */
  readonly alias?: string
}

/** The values to choose from, by argument name. */
export type ArgumentChoices = Readonly<Record<string, readonly Choice[]>>

export type GuestFilter = (guest: GuestView) => boolean

/** Without a cluster key, the guests and nodes are those of the only cluster. */
export function useArgumentChoices(tool: string, cluster: unknown, fitsGuest: GuestFilter): ArgumentChoices {
  const clusters = useClusterStore((state) => state.clusters)
  const all = Object.values(clusters)
  const key = String(cluster || (all.length === 1 ? all[0]?.key : ''))
  const nodes = useNodes(key).map(({ name }) => ({ value: name, label: name }))
  const guests = [...(clusters[key]?.guests.values() ?? [])]
    .filter((guest) => !guest.missing && fitsGuest(guest))
    .map((guest) => ({ value: String(guest.vmid), label: formatGuest(guest), alias: guest.name }))
    .sort((a, b) => compareText(a.label, b.label))
  return {
    cluster: all.map(({ key: value, header }) => ({ value, label: header.name })),
    guest: guests,
    node: nodes,
    target_node: nodes,
    ...(tool === 'silence_alert' && { minutes: SILENCE_DURATIONS }),
  }
}
