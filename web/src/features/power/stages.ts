import type { SequenceGuest } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'

interface Staged {
  readonly vmid: number
  readonly stage: number
}

/** Groups guests by stage, lowest first. Unused stage numbers leave no gap. */
export function groupByStage<Guest extends Staged>(guests: readonly Guest[]): readonly (readonly Guest[])[] {
  const stages = [...new Set(guests.map(({ stage }) => stage))].sort((a, b) => a - b)
  return stages.map((stage) => guests.filter((guest) => guest.stage === stage))
}

/** The stages to save, after the user has moved some guests. */
export const applyMoves = (
  guests: readonly Staged[],
  moves: Readonly<Record<number, number>>,
): readonly (readonly number[])[] =>
  groupByStage(guests.map(({ vmid, stage }) => ({ vmid, stage: moves[vmid] ?? stage }))).map((stage) =>
    stage.map(({ vmid }) => vmid),
  )

/** Names a stage by what all of its guests provide, or else by their number. */
export function describeStage(guests: readonly SequenceGuest[]): string {
  if (guests.length === 0) {
    return 'Nothing running'
  }
  if (guests.every(({ servedStorages }) => servedStorages.length > 0)) {
    return formatCount(guests.length, 'storage guest')
  }
  return formatCount(guests.length, guests.every(({ servesDns }) => servesDns) ? 'DNS guest' : 'guest')
}
